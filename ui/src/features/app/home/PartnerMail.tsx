// The answer on Home to a partner's letter or change of common business, or to a member's claim to be a partner.

import { Button, Group, Radio } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { HomeEntry, OrderVersion, PartnerFileChoices, PartnerFileReport } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Hint, QuietButton, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ProductMatches } from "../../import/files/ProductMatches";
import { ReturnQuestion } from "../../import/files/ReturnQuestion";
import { ShipmentMatchSelect } from "../../shipping/logistics/ShipmentMatchSelect";
import { InvoiceDifferences } from "../../trade/payables/InvoiceMatch";

function Version({ label, version: { goods, total, delivery } }: { label: string; version: OrderVersion }) {
  const { f } = useLocale();
  const terms = joinParts(
    ...goods.map(([article, quantity]) => f.pair(article, f.quantity(quantity))),
    total && f.money(total),
    delivery && `${delivery.incoterm} ${delivery.place.name}`,
    delivery && f.date(delivery.by),
  );
  return <Hint>{f.pair(label, terms)}</Hint>;
}

function Contents({ report }: { report: PartnerFileReport }) {
  const { t, f } = useLocale();
  return (
    <>
      {report.entries.map(({ id, kind, number, outcome, goods, total }) => (
        <Hint key={`${id} ${kind} ${number} ${outcome}`}>
          {joinParts(
            // A new order's number is one that we would give it, and neither firm knows.
            outcome === "new" && (kind === "sale" || kind === "purchase")
              ? t(`partner-file.kind.${kind}`)
              : `${t(`partner-file.kind.${kind}`)} ${number}`,
            t(`partner-file.outcome.${outcome}`),
            ...goods.map(([article, quantity]) => f.pair(article, f.quantity(quantity))),
            total && f.money(total),
          )}
        </Hint>
      ))}
      {report.new_order && (
        <Version label={report.new_order.number} version={{ ...report.new_order, goods: [], total: null }} />
      )}
      {report.entries
        .flatMap(({ versions }) => versions ?? [])
        .map((version, at) => (
          <Version
            key={at}
            label={t(at % 2 ? "connections.version.theirs" : "connections.version.ours")}
            version={version}
          />
        ))}
      <InvoiceDifferences effects={report.invoice_differences ?? []} />
      {report.warnings.map((warning, at) => (
        <Warning key={at}>{errorMessage(t, warning)}</Warning>
      ))}
      {report.conflict && <Warning>{errorMessage(t, report.conflict)}</Warning>}
    </>
  );
}

/** Asks whether a partner's new order is one that we have entered ourselves. */
function OrderQuestion(props: { numbers: string[]; value: string | undefined; onChange(order: string): void }) {
  const { t } = useLocale();
  return (
    <Radio.Group label={t("connections.order")} withAsterisk value={props.value ?? null} onChange={props.onChange}>
      {props.numbers.map((number) => (
        <Radio key={number} mt={6} value={number} label={t("connections.order-ours", { number })} />
      ))}
      <Radio mt={6} value="new" label={t("connections.order-new")} />
    </Radio.Group>
  );
}

type Answers = Pick<PartnerFileChoices, "shipment" | "returned" | "products"> & { order?: string };

export function PartnerMail({ code, values }: Pick<HomeEntry, "code" | "values">) {
  const { t } = useLocale();
  const report: PartnerFileReport | null = JSON.parse(values.report ?? "null");
  const orders: string[] | null = JSON.parse(values.orders ?? "null");
  const answered = useRefreshingMutation<"partner-mail-answer">();
  const [choices, setChoices] = useState<Answers>({});
  const choose = (more: Answers) => setChoices({ ...choices, ...more });
  const answer = (accept: boolean) =>
    answered.mutate({ call: "partner-mail-answer", id: values.id ?? "", accept, ...choices });
  const isNotice = code === "partner-mail-withdrawn" || (report?.entries.length === 0 && !report.conflict);
  const isUndecided = (!!report?.may_be_returned && choices.returned === undefined) || (!!orders && !choices.order);
  return (
    <div>
      {report && <Contents report={report} />}
      {!report && !isNotice && <Hint>{t("partner-mail.compare", { code: values.fingerprint })}</Hint>}
      {report && !isNotice && (
        <>
          {report.shipment && (
            <ShipmentMatchSelect
              match={report.shipment}
              value={choices.shipment}
              onChange={(shipment) => choose({ shipment })}
            />
          )}
          <ReturnQuestion report={report} value={choices.returned} onChange={(returned) => choose({ returned })} />
          {!orders && (
            <ProductMatches report={report} value={choices.products} onChange={(products) => choose({ products })} />
          )}
          {orders && <OrderQuestion numbers={orders} value={choices.order} onChange={(order) => choose({ order })} />}
        </>
      )}
      <ErrorBanner error={answered.error} />
      <Group gap="xs" mt={6}>
        {!isNotice && (
          <Button
            size="compact-sm"
            disabled={isUndecided}
            loading={answered.isPending}
            onClick={() => answer(true)}
            data-testid="partner-mail-accept"
          >
            {t(report ? "partner-mail.accept" : "partner-mail.link")}
          </Button>
        )}
        {code !== "partner-mail-ignored" && (
          <QuietButton onClick={() => answer(false)}>
            {t(isNotice ? "connections.end.ended" : "partner-mail.ignore")}
          </QuietButton>
        )}
      </Group>
    </div>
  );
}
