// The button that opens the import page.

import { IconFileImport } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { Action } from "../../components/ActionBar";
import { routeUrl } from "../navigation/route";

/** Links to the import page, which detects the file's content by itself unless `as` names it. */
export function ImportButton(props: {
  label?: string;
  id?: string;
  as?: string;
  isMain?: boolean;
  isPinned?: boolean;
}) {
  const { t } = useTranslation();
  return (
    <Action
      href={routeUrl(["import"], { as: props.as })}
      isMain={props.isMain}
      isPinned={props.isPinned}
      leftSection={<IconFileImport size={16} />}
      data-testid={props.id ?? "import"}
    >
      {props.label ?? t("search.import")}
    </Action>
  );
}
