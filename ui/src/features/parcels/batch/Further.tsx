// Splits goods off an order or sends them again, and lists the parcels of an order that has several.

import { Button, Checkbox, NumberInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Link,
  Paragraph,
  PlainList,
  SecondaryButton,
  Section,
  Subline,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { NewAddress, useNewAddress } from "../orders/NewAddress";
import { Problems } from "./Problems";

function AmazonWarning({ order }: { order: string }) {
  const { t } = useLocale();
  const partner = useCall({ call: "parcel", order }).data?.order.shop;
  const entry = useCall({ call: "shops" }).data?.find((one) => one.partner === partner);
  return entry?.shop.platform === "amazon" && <Warning>{t("parcel-batch.split-amazon")}</Warning>;
}

function AddressChoice(props: { order: string; keeps: boolean; onChange(keeps: boolean): void }) {
  const { t } = useLocale();
  const address = useNewAddress(props.order);
  if (!address) return null;
  return (
    <>
      <NewAddress order={props.order} />
      <Checkbox
        label={t("parcel-batch.to-new-address")}
        checked={!props.keeps}
        onChange={() => props.onChange(!props.keeps)}
      />
    </>
  );
}

/** Enters further parcels, and marks those of `lost` that have got one. */
function useAdding(lost: string[]) {
  const client = useQueryClient();
  const mark = useRefreshingMutation<"parcels-set-status">();
  const add = useCallMutation<"parcels-further">(({ problems }) => {
    const skipped = new Set(problems.map(({ order }) => order));
    const orders = lost.filter((order) => !skipped.has(order));
    if (orders.length > 0) mark.mutate({ call: "parcels-set-status", orders, status: "lost" });
    return client.invalidateQueries();
  });
  return { add, mark };
}

function Further({ orders, name }: { orders: string[]; name: "split" | "resend" }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<Record<number, number>>({});
  const isOne = orders.length === 1;
  const goods = useCall({ call: "parcel-goods", order: orders[0] ?? "" }, { enabled: isOne, fresh: true });
  const [isLost, setLost] = useState(false);
  const [keepsAddress, setKeepsAddress] = useState(false);
  const { add, mark } = useAdding(isLost ? orders : []);
  if (isOne && !goods.data) return <QueryStatus query={goods} lines={3} />;
  const open = (isOne && goods.data) || [];
  const quantities = open.map((line, at) => typed[at] ?? (name === "resend" && line.product ? line.quantity : 0));
  const submit = () => {
    const lines = isOne ? [...quantities.entries()] : undefined;
    const parts = orders.map((order) => ({ order, lines, keep_address: keepsAddress || undefined }));
    add.mutate({ call: "parcels-further", parts, is_replacement: name === "resend" });
  };
  const made = add.data?.numbers ?? [];
  return (
    <>
      <Paragraph role="status">
        {made.length > 0 ? t("parcel-batch.further-made", { number: made.length }) : t(`parcel-batch.${name}-why`)}
      </Paragraph>
      <Problems problems={add.data?.problems} />
      <Problems problems={mark.data} title="parcel-batch.to-check" />
      <ErrorBanner error={mark.error} />
      {add.data?.orders.map((order, at) => (
        <Link key={order} href={subjectUrl(order)}>
          {made[at]}
        </Link>
      ))}
      {made.length === 0 && (
        <SubmitForm className="sr-stack" onSubmit={submit}>
          {open.map(
            ({ product, sku, title, quantity }, at) =>
              product && (
                <NumberInput
                  key={at}
                  label={t("parcel-batch.part-line", { name: joinParts(sku, title), most: quantity })}
                  value={quantities[at] || ""}
                  placeholder="0"
                  onChange={(value) => setTyped({ ...typed, [at]: Number(value) || 0 })}
                  allowDecimal={false}
                  allowNegative={false}
                  hideControls
                />
              ),
          )}
          {name === "split" ? (
            <AmazonWarning order={orders[0] ?? ""} />
          ) : (
            <Checkbox label={t("parcel-batch.resend-lost")} checked={isLost} onChange={() => setLost(!isLost)} />
          )}
          {isOne && <AddressChoice order={orders[0] ?? ""} keeps={keepsAddress} onChange={setKeepsAddress} />}
          <ErrorBanner error={add.error} />
          <ButtonRow>
            <Button type="submit" loading={add.isPending} data-testid="batch-sign">
              {isOne ? t(`parcel-batch.${name}`) : t("parcel-batch.resend-count", { number: orders.length })}
            </Button>
          </ButtonRow>
        </SubmitForm>
      )}
    </>
  );
}

export const Split = (props: { orders: string[] }) => <Further name="split" {...props} />;
export const Resend = (props: { orders: string[] }) => <Further name="resend" {...props} />;

export function FurtherParcels(props: { order: string }) {
  const { t } = useLocale();
  const order = useCall({ call: "parcel", order: props.order }).data?.order;
  const rejoin = useRefreshingMutation<"parcels-rejoin">();
  if (!order?.further.length) return null;
  return (
    <Section title={t("parcel-batch.further")}>
      {order.sale.follows && (
        <Paragraph>
          <Link href={subjectUrl(order.sale.follows.first)}>
            {t("parcel-batch.paid-with", { number: order.first_sale?.number ?? "" })}
          </Link>
        </Paragraph>
      )}
      <PlainList>
        {order.further.map(({ order: subject, number, stage, follows }) => (
          <li key={subject}>
            <Link href={subjectUrl(subject)}>{number}</Link> <StateChip state={stage} />{" "}
            {follows.source === order.order && !follows.is_replacement && !order.shipment && (
              <WhenUnlocked>
                <SecondaryButton
                  size="compact-sm"
                  loading={rejoin.isPending}
                  onClick={() => rejoin.mutate({ call: "parcels-rejoin", orders: [subject] })}
                >
                  {t("parcel-batch.rejoin")}
                </SecondaryButton>
              </WhenUnlocked>
            )}
            <Subline>
              {t(follows.is_replacement ? "parcel-batch.is-replacement" : "parcel-batch.is-part", {
                goods: follows.lines.map((line) => `${line.quantity} × ${line.sku || line.title}`).join(", "),
              })}
            </Subline>
          </li>
        ))}
      </PlainList>
      <Problems problems={rejoin.data?.problems} />
      <ErrorBanner error={rejoin.error} />
    </Section>
  );
}
