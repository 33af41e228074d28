// Declares the feature for shipments.

import { IconShip } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/feature";
import { forms } from "./forms";

const ShipmentsPage = lazyComponent(async () => (await import("./Page")).ShipmentsPage);
const ShipmentMapPage = lazyComponent(async () => (await import("../map/Page")).ShipmentMapPage);
const ShipmentDetail = lazyComponent(async () => (await import("./Detail")).ShipmentDetail);

export const logistics = {
  pages: { "shipments/map": () => createElement(ShipmentMapPage), shipments: () => createElement(ShipmentsPage) },
  details: { shipment: ShipmentDetail },
  forms,
  nav: { name: "shipments", path: ["shipments"], icon: IconShip },
} satisfies Feature;
