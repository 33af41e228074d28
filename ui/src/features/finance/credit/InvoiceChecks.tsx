// Who has signed what about a financed invoice, and which of its shipments and declarations a lender cannot read.

import { IconCircleCheck, IconCircleDashed, IconEyeOff } from "@tabler/icons-react";
import type { InvoiceCheck, UnsharedSubject } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Hint, PlainList, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { idOf, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { GIVE_KIND } from "../../membership/grants/Grants";

function CheckLine({ check }: { check: InvoiceCheck }) {
  const { t, f } = useLocale();
  const { finding, passed, by, at } = check;
  const StatusIcon = passed ? IconCircleCheck : IconCircleDashed;
  const key = finding === "received" && !passed ? "received-unclear" : finding;
  return (
    <li className="sr-line" data-testid={`${finding}-${passed}`}>
      <StatusIcon size={16} aria-hidden="true" className={passed ? "sr-mark-ok" : "sr-soft"} />
      {t(`credit.is.${key}`, { name: by ? f.local(by) : "", day: f.day(at) })}
    </li>
  );
}

/** One line for each lender. */
function UnsharedLines({ unshared }: { unshared: UnsharedSubject[] }) {
  const { t, f } = useLocale();
  const lenders = new Map(unshared.map(({ lender }) => [idOf(lender.id), f.local(lender.name)]));
  return [...lenders].map(([id, name]) => {
    const hidden = unshared.filter(({ lender }) => idOf(lender.id) === id);
    const subjects = f.list(hidden.map(({ type, number }) => `${t(`types.${type}`)} ${number}`));
    return (
      <li key={id} className="sr-line" data-testid="not-shared">
        <IconEyeOff size={16} aria-hidden="true" className="sr-soft" />
        {t("credit.not-shared", { name, subjects })}
      </li>
    );
  });
}

export function InvoiceChecks({ finance, isSeller }: { finance: string; isSeller: boolean }) {
  const { t } = useLocale();
  const query = useCall({ call: "finance-checks", subject: finance });
  const share = useCallMutation<"finance-share-review">();
  if (!query.isSuccess) return <QueryStatus query={query} />;
  const { checks, unshared } = query.data;
  const button = unshared.some((one) => one.can_grant) && (
    <WhenUnlocked>
      <SecondaryButton
        onClick={() => share.mutate({ call: "finance-share-review", finance })}
        data-testid="share-goods"
      >
        {t("fields.share_goods")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <Section title={t("credit.standing")} actions={button} id="standing">
      <ErrorBanner error={share.error} />
      <PlainList className="sr-plain sr-lending-checks">
        {checks.map((check) => (
          <CheckLine key={check.finding} check={check} />
        ))}
        <UnsharedLines unshared={unshared} />
      </PlainList>
      {unshared.some((one) => !one.can_grant) && (
        <Hint>{t(isSeller ? "credit.not-ours-to-share" : "credit.ask-to-share")}</Hint>
      )}
      {share.data && (
        <Dialog opened onClose={share.reset} title={t("fields.share_goods")} size={820} closeOnClickOutside={false}>
          <ReviewScreen
            review={share.data}
            names={{}}
            kind={GIVE_KIND}
            draft={null}
            after={["subject", finance]}
            onBack={share.reset}
            onSigned={share.reset}
          />
        </Dialog>
      )}
    </Section>
  );
}
