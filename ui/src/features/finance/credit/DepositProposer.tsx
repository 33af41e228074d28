// Proposes the deposit that makes performing a contract more profitable than breaching it, from four adjustable inputs.

import { useState } from "react";
import type { CreditScore, Detail, PartyRef } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Link, Paragraph, SecondaryButton, UnfoldButton } from "../../../components/Blocks";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields } from "../../../shared/form/Fields";
import { toFormValues } from "../../../shared/form/fill";
import type { Field, FormValues } from "../../../shared/form/spec";
import { idOf, useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { routeUrl } from "../../../shared/navigation/route";
import { viewOf } from "../../../shared/records/payload";
import { orderValue } from "../../trade/sales/orderValue";
import { Attestation, NoScore, ScoreBacking, UnpaidDebts, useShownReport } from "./CreditScore";

const SHARE_FIELD: Field = { path: "share", type: "share" };
const INPUT_FIELDS: Field[] = ["cost", "discount", "survival", "detection"].map((path) => ({ path, type: "share" }));

/** The credit score of a new firm. */
const BASE_SCORE = 200;
/** The full contract value, in basis points. */
const FULL_VALUE = 10_000;

/**
 * Default inputs in basis points: a 20% margin, 2% interest between trades, and 90% of breaches detected for traced
 * goods. The chance of a next trade rises with the credit score.
 */
const defaultInputs = (score: number) => ({
  cost: 8_000,
  discount: 200,
  survival: FULL_VALUE / 2 + score * 5,
  detection: 9_000,
});

/** The credit score of the party that must perform, if we have it. */
function useCreditScore(who: PartyRef, side: "buyer" | "seller") {
  const party = "party" in who ? who.party : "";
  const credit = useCall({ call: "credit", about: party }, { enabled: party !== "" });
  const report = useShownReport(credit.isSuccess ? credit.data.report : undefined);
  const role = report?.[side === "buyer" ? "buyer" : "merchant"];
  return { party, credit, score: role?.score };
}

function ScoreBasis({ score, name }: { score: CreditScore; name: string }) {
  const { t, f } = useLocale();
  const key = score.summary?.unrated ? "credit.deposit-no-score" : "contracts.deposit-score";
  return (
    <>
      <Hint>{t(key, { name, score: f.number(score.score) })}</Hint>
      <UnpaidDebts score={score} />
      <ScoreBacking score={score} />
    </>
  );
}

function useDepositProposal(values: FormValues, known: boolean) {
  const { body, problems } = assembleBody(INPUT_FIELDS, values);
  // The core takes rates and probabilities in millionths.
  const millionths = (name: string) => Number(body[name] ?? 0) * 100;
  const trade = {
    worth: FULL_VALUE,
    cost: Number(body.cost ?? 0),
    discount: millionths("discount"),
    survival: millionths("survival"),
    detection: millionths("detection"),
  };
  const range = { dragged: "detection", from: trade.detection, to: trade.detection } as const;
  const enabled = known && problems.length === 0;
  const page = useCall({ call: "promise", trade, ...range }, { enabled, keepPrevious: true });
  return { problems, proposal: page.data?.proposal };
}

export function DepositProposer({
  order,
  side,
  onApply,
}: {
  order: Detail;
  side: "buyer" | "seller";
  onApply(share: unknown): void;
}) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState<FormValues>({});
  const [open, setOpen] = useState(false);
  const view = viewOf(order, "order");
  const who = view?.[side] ?? { party: "" };
  const { party, credit, score } = useCreditScore(who, side);
  const values = { ...toFormValues(INPUT_FIELDS, defaultInputs(score?.score ?? BASE_SCORE)), ...typed };
  const { problems, proposal } = useDepositProposal(values, !credit.isPending);
  const value = orderValue(order);
  const share = Math.min(proposal?.deposit ?? 0, FULL_VALUE);
  const amount = value && share > 0 ? ` (${f.money(applyBasisPoints(value, share))})` : "";
  const name = f.local(order.names[idOf(who)]?.name);
  return (
    <section className="sr-deposit" aria-label={t("contracts.deposit")} data-testid="deposit">
      {proposal && (
        <div className="sr-line">
          <strong>
            {share > 0 ? t("contracts.deposit-of", { share: f.share(share) }) + amount : t("contracts.deposit-none")}
          </strong>
          {share > 0 && (
            <SecondaryButton
              size="xs"
              onClick={() => onApply(toFormValues([SHARE_FIELD], { share }).share)}
              data-testid="deposit-take"
            >
              {t("contracts.deposit-take")}
            </SecondaryButton>
          )}
        </div>
      )}
      {proposal && <Paragraph>{f.local(proposal.explanation)}</Paragraph>}
      {credit.isError && (
        <>
          <Hint data-testid="deposit-no-score">{t("credit.deposit-no-score", { name })}</Hint>
          <NoScore party={party} error={credit.error} />
        </>
      )}
      {credit.isSuccess && credit.data.attested?.current === false && <Attestation page={credit.data} />}
      <UnfoldButton aria-expanded={open} onClick={() => setOpen(!open)}>
        {t("contracts.deposit-numbers")}
      </UnfoldButton>
      {open && (
        <>
          {score && <ScoreBasis score={score} name={name} />}
          <Fields
            kind="contracts.deposit"
            fields={INPUT_FIELDS}
            values={values}
            problems={problems}
            detail={null}
            me=""
            set={setTyped}
          />
          <Paragraph>
            <Link href={routeUrl(["credit", "promise"])}>{t("contracts.deposit-chart")}</Link>
          </Paragraph>
        </>
      )}
    </section>
  );
}
