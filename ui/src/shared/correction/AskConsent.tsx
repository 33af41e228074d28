// Says that other firms must agree to a correction, and leads to the request.

import { useCall } from "../../api/hooks";
import { Banner, Link, SecondaryButton } from "../../components/Blocks";
import { QueryStatus } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { navigate, subjectUrl } from "../navigation/route";

export function AskConsent({ record, reason }: { record: string; reason?: string }) {
  const { t, f } = useLocale();
  const firms = useCall({ call: "void-consents", record }, { fresh: true });
  if (!firms.data) return <QueryStatus query={firms} />;
  return (
    <Banner tone="late" title={t("consent.needed")} id="ask-consent">
      {firms.data.map(({ party, name, asked, declined }) => {
        const request = asked ?? declined;
        const values = { party: f.local(name) };
        if (!request) return <p key={party}>{t("consent.relies", values)}</p>;
        return (
          <p key={party}>
            <Link href={subjectUrl(request)}>{t(asked ? "consent.is-asked" : "consent.has-declined", values)}</Link>
          </p>
        );
      })}
      {firms.data.some((firm) => !firm.asked) && (
        <SecondaryButton onClick={() => navigate(["ask-consent", record], { reason })} data-testid="consent-ask">
          {t("actions.parties.consent-asked")}
        </SecondaryButton>
      )}
    </Banner>
  );
}
