// What other features need to know of web shops: whether the firm has one, and which page shows their orders.

import { useQuery } from "@tanstack/react-query";
import { type ComponentType, createContext } from "react";
import type { Detail, PartyRef } from "../../api/generated";
import { call } from "../../api/host";
import type { DetailProps } from "../subject/SubjectLoader";

export const ConsumerOrderPage = createContext<ComponentType<DetailProps> | null>(null);
export const ParcelCustomsList = createContext<ComponentType | null>(null);

export const isOurShop = (who: PartyRef, us: string | null | undefined): boolean =>
  "partner" in who && who.partner.startsWith(`partner:${us}:webshop.`);

export const isConsumerOrder = ({ view }: Detail, us: string | null | undefined): boolean =>
  view.type === "order" && !view.void && isOurShop(view.buyer, us);

/** A device that cannot read the shops learns why on their page, not on every page. */
export function useHasShops(): boolean {
  const queryFn = () =>
    call({ call: "shops" }).then(
      (shops) => shops.length > 0,
      () => false,
    );
  return useQuery({ queryKey: ["shops", "any"], queryFn }).data === true;
}
