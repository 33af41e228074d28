// Ships a selection and leads on to its documents, booking, numbers and confirmation; or takes the shipping back.

import { Button, Checkbox } from "@mantine/core";
import { useState } from "react";
import type { ParcelPart, ParcelShortage } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Paragraph, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { concernsAmong } from "../../../shared/signing/concernWarnings";
import { ConcernList } from "../../goods/concerns/Concerns";
import { UnknownLotLinks } from "../../goods/supply-chain/UnknownLotWarnings";
import { Booking } from "../booking/Booking";
import { Refund } from "../orders/Refund";
import { PrintButton } from "../papers/extension";
import { Numbers } from "./Numbers";
import { Problems } from "./Problems";

/** Further questions move up as these are answered. */
const REFUNDS_SHOWN = 3;

function Shortage({ product, text, lot_unknown }: ParcelShortage) {
  const { t, f } = useLocale();
  if (!lot_unknown) return <Warning>{text}</Warning>;
  return (
    <Warning>
      {text} {t("unknown-lots.not-free", { quantity: f.quantity(lot_unknown) })} <UnknownLotLinks product={product} />
    </Warning>
  );
}

function SplitShort({ parts, onDone }: { parts: ParcelPart[]; onDone(): void }) {
  const { t } = useLocale();
  const split = useRefreshingMutation<"parcels-further">();
  const submit = () => split.mutate({ call: "parcels-further", parts, is_replacement: false }, { onSuccess: onDone });
  return (
    <>
      {parts.length > 0 && (
        <ButtonRow>
          <SecondaryButton onClick={submit} loading={split.isPending} data-testid="batch-split-short">
            {t("parcel-batch.split-short", { number: parts.length })}
          </SecondaryButton>
        </ButtonRow>
      )}
      {split.data && <Paragraph>{t("parcel-batch.further-made", { number: split.data.orders.length })}</Paragraph>}
      <Problems problems={split.data?.problems} />
      <ErrorBanner error={split.error} />
    </>
  );
}

function NextSteps({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  return (
    <>
      <ButtonRow>
        <PrintButton orders={orders} />
      </ButtonRow>
      <Section title={t("parcel-batch.book")}>
        <Booking orders={orders} />
      </Section>
      <Section title={t("parcel-batch.numbers")}>
        <Numbers orders={orders} />
      </Section>
    </>
  );
}

export function Ship({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const [makeLots, setMakeLots] = useState(false);
  const ship = useRefreshingMutation<"parcels-ship">();
  const request = { orders, make_lots: makeLots };
  const preview = useCall(
    { call: "parcels-ship-preview", ...request },
    { enabled: ship.isIdle || ship.isError, fresh: true, keepPrevious: true },
  );
  const plan = ship.data ?? preview.data;
  if (!plan) return <QueryStatus query={preview} lines={3} />;
  const number = plan.shipped.length;
  const submit = () => {
    ship.mutate({ call: "parcels-ship", ...request });
  };
  return (
    <>
      <Paragraph role="status" data-testid={ship.data && "batch-shipped"}>
        {t(ship.data ? "parcel-batch.shipped" : "parcel-batch.ship-why", { number })}
      </Paragraph>
      <ConcernList concerns={concernsAmong(plan.concerns)} />
      <Problems problems={plan.warnings} title="parcel-batch.to-check" />
      <Problems problems={plan.instructions} title="parcel-batch.instructions" tone="signed" />
      {!ship.data && (
        <>
          {plan.shortages.some((shortage) => shortage.can_make) && (
            <Checkbox
              label={t("parcel-batch.make-lots")}
              description={t("parcel-batch.make-lots-why")}
              checked={makeLots}
              onChange={(event) => setMakeLots(event.currentTarget.checked)}
              data-testid="batch-make-lots"
            />
          )}
          {plan.refunds?.slice(0, REFUNDS_SHOWN).map((question) => (
            <Refund key={question.version} question={question} onDone={() => preview.refetch()} />
          ))}
          <SplitShort parts={plan.short_parts} onDone={() => preview.refetch()} />
          <ErrorBanner error={ship.error ?? preview.error} />
          <ButtonRow>
            <Button
              onClick={submit}
              disabled={number === 0}
              loading={ship.isPending || preview.isFetching}
              data-testid="batch-sign"
            >
              {t("parcel-batch.ship-count", { number })}
            </Button>
          </ButtonRow>
          {plan.shortages.map((shortage) => (
            <Shortage key={shortage.product} {...shortage} />
          ))}
        </>
      )}
      <Problems problems={plan.problems} />
      {ship.data && number > 0 && <NextSteps orders={plan.shipped} />}
    </>
  );
}

export function Unship({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const unship = useRefreshingMutation<"parcels-unship">();
  const [number, setNumber] = useState(0);
  const done = unship.data;
  const left = done?.forceable ?? orders;
  const submit = () => {
    unship.mutate(
      { call: "parcels-unship", orders: left, force: Boolean(done) },
      { onSuccess: (reply) => setNumber(number + reply.unshipped.length) },
    );
  };
  return (
    <>
      <Paragraph role="status">
        {done ? t("parcel-batch.unshipped", { number }) : t("parcel-batch.unship-why", { number: orders.length })}
      </Paragraph>
      <Problems problems={done?.problems} />
      <ErrorBanner error={unship.error} />
      {left.length > 0 && (
        <ButtonRow>
          <Button onClick={submit} loading={unship.isPending} data-testid="batch-sign">
            {t(done ? "parcel-batch.unship-force" : "parcel-batch.unship")}
          </Button>
        </ButtonRow>
      )}
    </>
  );
}
