// The pages and first tasks of each role, which navigation and Home follow.

import type { Session } from "../../api/generated";

/** The main pages of each role, the most used first. */
const MAIN_PAGES: Record<string, string[]> = {
  exporter: ["orders", "shipments", "goods", "parties", "customs", "market"],
  manufacturer: ["orders", "shipments", "goods", "parties", "market"],
  buyer: ["orders", "market", "shipments", "goods", "parties", "verify"],
  forwarder: ["shipments", "customs", "parties"],
  carrier: ["shipments", "parties"],
  warehouse: ["shipments", "goods", "parties"],
  inspector: ["goods", "verify", "parties"],
  authority: ["customs", "shipments", "verify"],
  lender: ["credit", "orders", "parties"],
  borrower: ["credit", "parties"],
};

export const rolesOf = (session: Session): string[] => session.party_view?.profile.roles ?? [];

const SELLING_ROLES = ["manufacturer", "exporter"];

export const isSeller = (session: Session) => rolesOf(session).some((role) => SELLING_ROLES.includes(role));

/** The firm's main pages; those of an exporter while it has no role. A firm alone has no market and no score. */
export function mainPages(session: Session, firstRoles: string[] = []): string[] {
  const roles = [...firstRoles, ...rolesOf(session)];
  const pages = (roles.length ? roles : ["exporter"]).flatMap((role) => MAIN_PAGES[role] ?? []);
  const hasOthers = (session.shared || session.sample) && !session.works_alone;
  if (hasOthers && pages.includes("market")) pages.push("credit", "verify");
  return [...new Set(pages)].filter((page) => page !== "market" || hasOthers);
}
