// Hooks that give display names for the network's parties and describe validator changes.

import type { ValidatorChange } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";

/** Looks up a party's name by its did:key, falling back to the shortened key. */
export function usePartyName(): (party: string) => string {
  const { f } = useLocale();
  const page = useCall({ call: "network" }).data;
  const parties = useCall({ call: "parties", members: true }).data;
  return (party) => {
    const known = parties?.find((p) => p.party === party)?.profile.name;
    const listed = page?.members.find((m) => m.party === party) ?? page?.validators.find((v) => v.party === party);
    return f.local(known) || f.local(listed?.name) || shortId(party);
  };
}

/** Describes a validator change in one sentence. */
export function useChangeText(): (change: ValidatorChange) => string {
  const { t, f } = useLocale();
  const names = usePartyName();
  const page = useCall({ call: "network" }).data;
  return (change) => {
    const before = page?.validators.find((v) => v.key === change.key);
    const known = names(change.party);
    // A candidate registers its name only after its admission.
    const name = known === shortId(change.party) ? (change.seat?.name ?? known) : known;
    const values = { name, key: shortId(change.key), weight: f.number(change.weight) };
    const reachability = before && t(before.reached ? "tally.reachable" : "tally.unreachable");
    if (change.weight === 0) return joinParts(t("network.says.remove", values), reachability);
    if (!before) return t("network.says.add", values);
    return t("network.says.weight", { ...values, before: f.number(before.weight) });
  };
}
