// The button that leads from the board to the map.

import { Button } from "@mantine/core";
import { IconMap2 } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { routeUrl } from "../../../shared/route";

export function MapLink() {
  const { t } = useTranslation();
  const [href, icon] = [routeUrl(["shipments", "map"]), <IconMap2 key="icon" size={16} />];
  return (
    <Button component="a" href={href} size="sm" variant="default" leftSection={icon} data-testid="open-map">
      {t("map.open")}
    </Button>
  );
}
