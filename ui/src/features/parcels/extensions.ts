// What a folder adds to the screens of parcels. Its file `extension.tsx` exports it as `extension`.
import type { ComponentType } from "react";

export interface ParcelExtension {
  /** The lowest is shown first. */
  rank: number;
  /** Buttons with their dialogs, in the selection bar and on an order's page. */
  SelectionActions?: ComponentType<{ orders: string[]; onDone: () => void }>;
  /** Buttons in the list's header, which need no selection. */
  ListActions?: ComponentType;
  OrderSection?: ComponentType<{ order: string }>;
  ShopSection?: ComponentType<{ shop: string }>;
}
