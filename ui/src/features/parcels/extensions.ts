// What a folder adds to the screens of parcels. Its file `extension.tsx` exports it as `extension`.
import type { ComponentType } from "react";
import type { ParcelStage } from "../../api/generated";

/** The stages of an order that has a parcel. */
export const SENT: ParcelStage[] = ["shipped", "delivered", "returned"];

export interface SelectionProps {
  orders: string[];
  /** Whether any of the orders may be at one of these stages. */
  mayBe(...stages: ParcelStage[]): boolean;
  onDone(): void;
}

export interface ParcelExtension {
  /** The lowest is shown first. */
  rank: number;
  /** Buttons with their dialogs, in the selection bar and on an order's page. */
  SelectionActions?: ComponentType<SelectionProps>;
  /** Buttons in the list's header, which need no selection. */
  ListActions?: ComponentType;
  OrderSection?: ComponentType<{ order: string }>;
  ShopSection?: ComponentType<{ shop: string }>;
}
