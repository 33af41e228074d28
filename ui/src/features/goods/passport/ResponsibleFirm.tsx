// Names the buyer whose recall of a product is published without a decision of ours.

import type { PartyRef } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { usePartySearch } from "../../../shared/form/partySearch";
import { useLocale } from "../../../shared/format/format";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";

export function ResponsibleFirm({ product, firm }: { product: string; firm: PartyRef | undefined }) {
  const { t } = useLocale();
  const save = useRefreshingMutation<"passport-responsible">();
  const { select } = usePartySearch(firm ? ("party" in firm ? firm.party : firm.partner) : null, {});
  const choose = (id: string | null) => {
    const chosen = id === null ? null : id.startsWith("did:") ? { party: id } : { partner: id };
    save.mutate({ call: "passport-responsible", product, firm: chosen });
  };
  return (
    <>
      <SearchSelect
        {...select}
        clearable
        label={t("passport.responsible-firm")}
        description={t("passport.responsible-firm-why")}
        onChange={choose}
        data-testid="passport-responsible-firm"
      />
      <ErrorBanner error={save.error} />
    </>
  );
}
