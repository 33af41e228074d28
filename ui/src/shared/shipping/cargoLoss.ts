// Asks whether shipments have lost their whole cargo. The ledger's stage does not tell, because a loss is sealed.

import { useQueries } from "@tanstack/react-query";
import { poll } from "../../api/host";

/** Those of the shipments that are known to be lost. */
export function useLostShipments(shipments: string[]): string[] {
  const requests = shipments.map((shipment) => ({ call: "cargo-loss", shipment }) as const);
  const losses = useQueries({
    queries: requests.map((request) => ({ queryKey: [request.call, request], queryFn: () => poll(request) })),
  });
  return shipments.filter((_, n) => losses[n]?.data);
}

export const useIsLost = (shipment: string): boolean => useLostShipments([shipment]).length > 0;
