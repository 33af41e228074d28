// The button that opens the import page.

import { Button } from "@mantine/core";
import { IconFileImport } from "@tabler/icons-react";
import { routeUrl } from "./route";

/** Links to the import page, which detects the file's content by itself. */
export function ImportButton(props: { label: string; id?: string }) {
  return (
    <Button
      component="a"
      href={routeUrl(["import"])}
      size="sm"
      variant="default"
      leftSection={<IconFileImport size={16} />}
      data-testid={props.id ?? "import"}
    >
      {props.label}
    </Button>
  );
}
