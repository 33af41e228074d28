// Takes tracking numbers from a sheet, a scanner or the keyboard. Each is saved at once.

import { Button, NativeSelect, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useRef, useState } from "react";
import type { Call, NumberedParcels, ParcelNumberEntry, ParcelNumbers } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { call } from "../../../api/host";
import { ButtonRow, Paragraph, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { playScanSound } from "../../../components/scanSound";
import { ErrorBanner, LoadingSkeleton, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { CarrierInput, SaveConfirmation, useCarrier } from "./Confirmation";
import { Problems } from "./Problems";

type Input = Omit<Extract<Call, { call: "parcels-numbers" }>, "call">;

interface Attempt {
  /** The file or the scanned order. A new attempt replaces the one of the same name. */
  name: string;
  input: Input;
  reply?: NumberedParcels;
  error?: unknown;
}

const hasFailed = ({ error, reply }: Attempt) => Boolean(error || reply?.problems.length || reply?.warnings.length);

/** Saves in turn, so that the scanner need not wait. Newest first. */
function useAttempts() {
  const [attempts, setAttempts] = useState<Attempt[]>([]);
  const [orders, setOrders] = useState<string[]>([]);
  const queue = useRef(Promise.resolve());
  const save = (name: string, input: Input) => {
    const begun: Attempt = { name, input };
    setAttempts((all) => [begun, ...all.filter((other) => other.name !== name)]);
    queue.current = queue.current.then(async () => {
      const ended: Attempt = await call({ call: "parcels-numbers", ...input }).then(
        (reply) => ({ ...begun, reply }),
        (error) => ({ ...begun, error }),
      );
      setAttempts((all) => all.map((other) => (other === begun ? ended : other)));
      setOrders((all) => [...new Set([...all, ...(ended.reply?.orders ?? [])])]);
      if (input.entries) playScanSound(hasFailed(ended) ? "unknown" : "ok");
    });
  };
  return { attempts, orders, save };
}

/** The newest attempt, and all that have failed. */
function Outcomes({ attempts, save }: ReturnType<typeof useAttempts>) {
  const { t, f } = useLocale();
  const shown = attempts.filter((attempt, at) => at === 0 || hasFailed(attempt));
  const summary = ({ orders, unchanged }: NumberedParcels) =>
    t("parcel-batch.numbered", { number: orders.length - unchanged, unchanged });
  return shown.map(({ name, input, reply, error }) => (
    <div key={name}>
      {!reply && !error ? (
        <LoadingSkeleton lines={1} />
      ) : (
        <Paragraph role="status" data-testid="batch-numbered">
          {reply ? f.pair(name, summary(reply)) : name}
        </Paragraph>
      )}
      <ErrorBanner error={error} onRetry={() => save(name, input)} />
      <Problems problems={reply?.problems} />
      <Problems problems={reply?.warnings} title="parcel-batch.to-check" />
      {reply?.can_share_box && reply.problems.length > 0 && (
        <SecondaryButton
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => save(name, { ...input, share_box: true })}
        >
          {t("parcel-batch.share-box")}
        </SecondaryButton>
      )}
      {Boolean(reply?.conflicts) && <Paragraph>{t("parcel-batch.replace-why")}</Paragraph>}
      {reply?.has_statuses && <Paragraph>{t("parcel-batch.statuses-ended")}</Paragraph>}
      {Boolean(reply?.conflicts) && (
        <ButtonRow>
          <SecondaryButton
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => save(name, { ...input, replace: true })}
            data-testid="batch-replace"
          >
            {t("parcel-batch.replace")}
          </SecondaryButton>
        </ButtonRow>
      )}
    </div>
  ));
}

/** One field takes the order and then its label. Buttons leave the focus in it. */
function Scanner({ onPair }: { onPair(entry: ParcelNumberEntry): void }) {
  const { t } = useLocale();
  const [text, setText] = useInputState("");
  const [order, setOrder] = useState("");
  const submit = () => {
    const code = text.trim();
    setText("");
    if (!code || code === order) return;
    if (order) onPair({ order, tracking: code });
    setOrder(order ? "" : code);
  };
  return (
    <SubmitForm onSubmit={submit}>
      <TextInput
        label={t(order ? "parcel-batch.scan-label" : "parcel-batch.scan-order", { order })}
        value={text}
        onChange={setText}
        autoComplete="off"
        autoFocus
        data-autofocus
        data-scan
        data-testid="batch-scan"
      />
      {order && (
        <SecondaryButton mt={8} onMouseDown={(event) => event.preventDefault()} onClick={() => setOrder("")}>
          {t("parcel-batch.scan-again")}
        </SecondaryButton>
      )}
    </SubmitForm>
  );
}

/** The confirmation is for these orders and all that get a number here. */
export function Numbers({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const [carrier, setCarrier] = useCarrier();
  const [shop, setShop] = useState("");
  const shops = (useCall({ call: "shops" }).data ?? []).map((one) => ({ value: one.partner, label: one.shop.name }));
  const log = useAttempts();
  const options = { carrier, shop: shop || undefined };
  const all = [...orders, ...log.orders];
  return (
    <div className="sr-stack">
      <CarrierInput value={carrier} onChange={setCarrier} />
      {shops.length > 1 && (
        <NativeSelect
          label={t("parcel-batch.shop")}
          data={[{ value: "", label: t("parcel-batch.all-shops") }, ...shops]}
          value={shop}
          onChange={(event) => setShop(event.currentTarget.value)}
        />
      )}
      {/* A file input ignores the same file a second time. */}
      <FileDrop
        key={String(log.attempts.every(({ reply, error }) => reply || error))}
        id="batch-sheet"
        title={t("parcel-batch.sheet-why")}
        button={t("parcel-batch.sheet")}
        onFile={async (file) => log.save(file.name, { ...options, content: await base64Of(file) })}
      />
      <Scanner onPair={(entry) => log.save(entry.order, { ...options, entries: [entry] })} />
      <Outcomes {...log} />
      {all.length > 0 && <SaveConfirmation orders={all} carrier={carrier} />}
    </div>
  );
}

function NumberForm({ order, name, known }: { order: string; name: string; known: ParcelNumbers }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<Partial<ParcelNumberEntry>>({});
  const log = useAttempts();
  const entry = {
    order,
    tracking: known.tracking ?? "",
    carrier: known.carrier ?? "",
    last_mile_tracking: known.last_mile_tracking ?? "",
    ...typed,
  };
  const field = (member: keyof ParcelNumberEntry, label: string) => (
    <TextInput
      label={t(label)}
      value={entry[member]}
      maxLength={100}
      onChange={(event) => setTyped({ ...typed, [member]: event.currentTarget.value })}
      data-testid={`batch-${member}`}
    />
  );
  return (
    <SubmitForm className="sr-stack" onSubmit={() => log.save(name, { entries: [entry], is_edit: true })}>
      {field("tracking", "parcel-batch.tracking")}
      {field("carrier", "parcel-batch.carrier")}
      {field("last_mile_tracking", "parcel-batch.last-mile")}
      <Outcomes {...log} />
      <ButtonRow>
        <Button type="submit" data-testid="batch-sign">
          {t("parcel-batch.save")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

export function EditNumbers({ orders: [order = ""] }: { orders: string[] }) {
  const query = useCall({ call: "parcel", order });
  const known = query.data?.order;
  return known ? (
    <NumberForm order={order} name={known.sale.number} known={known.numbers} />
  ) : (
    <QueryStatus query={query} />
  );
}
