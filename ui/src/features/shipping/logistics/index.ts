// Declares the feature for shipments.

import { IconShip } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { FreightCell, LineValue } from "../freight/FreightCells";
import { TransportPapers } from "../waybills/TransportPapers";
import { forms } from "./forms";
import { changedShipmentFields } from "./shipmentFields";
import { EtaSlipChip, WorkingStatusChip } from "./WorkingStatus";

const ShipmentsPage = lazyComponent(async () => (await import("./Page")).ShipmentsPage);
const ShipmentMapPage = lazyComponent(async () => (await import("../map/Page")).ShipmentMapPage);
const ShipmentDetail = lazyComponent(async () => (await import("./Detail")).ShipmentDetail);

export const logistics = {
  pages: { "shipments/map": () => createElement(ShipmentMapPage), shipments: () => createElement(ShipmentsPage) },
  details: { shipment: ShipmentDetail },
  forms,
  correction({ payload, private: sealed }) {
    const parts = ["form", "logistics.packed"];
    if (payload.kind === "logistics.annotated.1" && sealed?.packing) return { parts, query: { corrects: "" } };
    if (payload.kind !== "logistics.packed.1") return undefined;
    // Only the record's own form has marks that are no numbers, and it has no ranges.
    const { packages } = payload.body;
    const isByHand = packages.every(({ count }) => !count) && packages.some(({ mark }) => !/^\d{1,7}$/.test(mark));
    const query: Record<string, string> = isByHand ? { said: JSON.stringify(payload.body) } : {};
    return { parts, query };
  },
  nav: { name: "shipments", path: ["shipments"], icon: IconShip },
  parts: { EtaSlipChip, WorkingStatusChip, FreightCell, LineValue, TransportPapers, changedShipmentFields },
} satisfies Feature;
