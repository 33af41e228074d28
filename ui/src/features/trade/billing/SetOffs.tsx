// Offers the penalties that are due for set-off: on an invoice, in its form and on the contract.

import { Checkbox } from "@mantine/core";
import { useQueries } from "@tanstack/react-query";
import { useEffect } from "react";
import type { SetOff } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Banner, Hint, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { kindOf } from "../../../shared/records/payload";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import type { PartProps } from "./values";

const keyOf = ({ contract, clause }: SetOff) => `${contract} ${clause}`;

function useSentence() {
  const { t, f } = useLocale();
  return (key: string, { currency, title, number, invoice }: SetOff, amount: number) =>
    t(key, { amount: f.money({ amount, currency }), clause: f.local(title), number, invoice });
}

function SetOffNotice({ penalty, subject }: { penalty: SetOff; subject: string }) {
  const { t } = useLocale();
  const say = useSentence();
  const { contract, clause, step, open, amount, excess } = penalty;
  if (excess > 0) return <Banner tone="refused" title={say("home.entries.set-off-excess", penalty, excess)} />;
  const done = penalty.set_off > 0 && <Hint>{say("billing.set-off.done", penalty, penalty.set_off)}</Hint>;
  if (!step) return done;
  const isNew = step === "declare";
  const title = isNew ? say("billing.set-off.due", penalty, open) : say("billing.set-off.declared", penalty, amount);
  const review = () => navigate(["orders", "set-off"], { subject, contract, clause: String(clause) });
  return (
    <Banner tone="late" id="set-off" title={title}>
      {isNew && done}
      {isNew && penalty.may_be_deducted && <p>{t("billing.set-off.check")}</p>}
      <SecondaryButton onClick={review} data-testid={`set-off-${step}`}>
        {say(isNew ? "billing.set-off.declare" : "billing.set-off.confirm", penalty, amount)}
      </SecondaryButton>
    </Banner>
  );
}

/** `subject` is an invoice or a contract. */
export function SetOffs({ subject }: { subject: string }) {
  const query = useCall({ call: "set-offs", subject });
  return (
    <>
      <QueryError query={query} />
      {query.data?.map((penalty) => (
        <SetOffNotice key={keyOf(penalty)} {...{ penalty, subject }} />
      ))}
    </>
  );
}

export function SetOffChoice({ draft, typed, set }: PartProps) {
  const { t } = useLocale();
  const say = useSentence();
  const orders = draft.orders.filter(({ chosen }) => chosen);
  const requests = orders.map(({ row }) => ({ call: "set-offs", subject: row.subject }) as const);
  const queries = useQueries({
    queries: requests.map((request) => ({ queryKey: [request.call, request], queryFn: () => call(request) })),
  });
  const penalties = queries.flatMap((query) => query.data ?? []);
  const due = penalties.filter(({ open }) => open > 0);
  const proposesReduction = typed.reduction === undefined && draft.billed.adjustment < 0;
  const met = penalties.filter((penalty) => proposesReduction && penalty.met_otherwise > 0);
  return (
    <>
      <ErrorBanner error={queries.find((query) => query.error)?.error} />
      {met.map((penalty) => (
        <Banner key={keyOf(penalty)} tone="late" title={say("billing.set-off.met", penalty, penalty.met_otherwise)} />
      ))}
      {due.length > 0 && (
        <Banner tone="late" id="set-off" title={due.map((one) => say("billing.set-off.due", one, one.open)).join(" ")}>
          {due.some((penalty) => penalty.may_be_deducted) && <p>{t("billing.set-off.check")}</p>}
          <Checkbox
            label={t("billing.set-off.with-invoice")}
            description={t("billing.set-off.as-payment")}
            checked={typed.set_off ?? false}
            onChange={(event) => set({ set_off: event.currentTarget.checked })}
            data-testid="field-set_off"
          />
        </Banner>
      )}
    </>
  );
}

export function SetOffPage({ query }: { query: URLSearchParams }) {
  const { t } = useLocale();
  const subject = query.get("subject") ?? "";
  const contract = query.get("contract") ?? "";
  const clause = Number(query.get("clause"));
  const { mutate, data: review, error } = useCallMutation<"set-off-review">();
  useEffect(() => mutate({ call: "set-off-review", subject, contract, clause }), [mutate, subject, contract, clause]);
  const after = ["subject", subject];
  const back = () => navigate(after);
  const last = review?.records.at(-1);
  if (review && last)
    return <ReviewScreen {...{ review, after }} kind={kindOf(last.payload)} draft={null} names={{}} onBack={back} />;
  if (!error) return <LoadingSkeleton />;
  return (
    <div className="sr-form">
      <ErrorBanner error={error} />
      <SecondaryButton onClick={back}>{t("correct.back")}</SecondaryButton>
    </div>
  );
}
