// What we allow one partner or member about passports: to vouch for each other's goods, and to get restricted values.

import { Checkbox } from "@mantine/core";
import type { PartyRef, PassportPermissions } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

export function PassportPermissionsSection({ firm }: { firm: PartyRef }) {
  const { t } = useLocale();
  const { party, locked } = useSession();
  const isUs = "party" in firm && firm.party === party;
  const { data } = useCall({ call: "passport-partner", firm }, { enabled: !isUs });
  const save = useRefreshingMutation<"passport-partner-save">();
  if (!data) return null;
  // Only files and connections carry restricted values.
  const choices: Array<keyof PassportPermissions> =
    "party" in firm ? ["witnesses"] : ["witnesses", "restricted_values"];
  return (
    <Section title={t("passport.partner.title")} id="passport-partner">
      <div className="sr-stack">
        {choices.map((name) => (
          <Checkbox
            key={name}
            label={t(`passport.partner.${name}`)}
            description={t(`passport.partner.${name}-why`)}
            checked={data[name] === true}
            disabled={locked || save.isPending}
            onChange={() => save.mutate({ call: "passport-partner-save", firm, permissions: { [name]: !data[name] } })}
            data-testid={`passport-partner-${name}`}
          />
        ))}
        <ErrorBanner error={save.error} />
      </div>
    </Section>
  );
}
