// Recognises our web shops, and the orders that consumers have placed there.

import type { Detail, PartyRef } from "../../../api/generated";

export const isOurShop = (who: PartyRef, us: string | null | undefined): boolean =>
  "partner" in who && who.partner.startsWith(`partner:${us}:webshop.`);

export const isConsumerOrder = ({ view }: Detail, us: string | null | undefined): boolean =>
  view.type === "order" && !view.void && isOurShop(view.buyer, us);
