// The button that opens the import page.

import { Button } from "@mantine/core";
import { IconFileImport } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { routeUrl } from "./route";

/** Links to the import page, which detects the file's content by itself unless `as` names it. */
export function ImportButton(props: { label?: string; id?: string; as?: string; isMain?: boolean }) {
  const { t } = useTranslation();
  return (
    <Button
      component="a"
      href={routeUrl(["import"], { as: props.as })}
      size="sm"
      variant={props.isMain ? "filled" : "default"}
      leftSection={<IconFileImport size={16} />}
      data-testid={props.id ?? "import"}
    >
      {props.label ?? t("search.import")}
    </Button>
  );
}
