// The button that leads from the board to the map.

import { IconMap2 } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { Action } from "../../../components/ActionBar";
import { routeUrl } from "../../../shared/navigation/route";

export function MapLink() {
  const { t } = useTranslation();
  const href = routeUrl(["shipments", "map"]);
  const icon = <IconMap2 key="icon" size={16} />;
  return (
    <Action href={href} leftSection={icon} data-testid="open-map">
      {t("map.open")}
    </Action>
  );
}
