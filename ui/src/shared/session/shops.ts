// Says whether the firm has a web shop.

import { useQuery } from "@tanstack/react-query";
import { call } from "../../api/host";

/** A device that cannot read the shops learns why on their page, not on every page. */
export function useHasShops(): boolean {
  const queryFn = () =>
    call({ call: "shops" }).then(
      (shops) => shops.length > 0,
      () => false,
    );
  return useQuery({ queryKey: ["shops", "any"], queryFn }).data === true;
}
