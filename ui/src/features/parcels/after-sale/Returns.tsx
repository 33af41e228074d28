// Lists an order's returns and refunds, and books and corrects them.

import { Button, Checkbox, NativeSelect, NumberInput, TextInput } from "@mantine/core";
import { useState } from "react";
import type {
  ParcelReturn,
  ParcelReturnable,
  ParcelReturnEntry,
  ParcelReturnLine,
  ParcelReturnReason,
  ParcelReturns,
} from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  Paragraph,
  PlainList,
  SecondaryButton,
  Section,
  Subline,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { DateField } from "../../../shared/form/DateField";
import { localiseDateInput, parseDate } from "../../../shared/form/dates";
import { joinParts, useLocale } from "../../../shared/format/format";
import { parseMinorUnits, toMoneyInput } from "../../../shared/format/money";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { currentYear } from "../../../shared/time/clock";
import { firmWallTime } from "../../../shared/time/zones";
import { EraseDialog } from "./Erasure";

const REASONS: ParcelReturnReason[] = ["withdrawal", "defect", "wrong", "description", "recall", "undelivered", "lost"];

interface DialogProps {
  order: string;
  known: ParcelReturns;
  onClose(): void;
}

/** The field of a refund, which follows the proposal until it is typed in. */
function useRefund(proposed: number, currency: string) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<string | null>(null);
  const parsed = typed === null ? proposed : parseMinorUnits(typed, currency);
  const field = (
    <TextInput
      label={`${t("after-sale.refund")} (${currency})`}
      value={typed ?? toMoneyInput({ amount: proposed, currency }).text}
      onChange={(event) => setTyped(event.currentTarget.value)}
      error={typeof parsed === "string" && t(`errors.${parsed}`)}
      data-testid="return-refund"
    />
  );
  return { field, amount: typeof parsed === "number" ? parsed : undefined };
}

/** The field of a refund's day. While it is empty, the day of the entry counts. */
function useRefundDay(booked?: ParcelReturn) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState(localiseDateInput(booked?.day ?? ""));
  const day = parseDate(typed)?.day;
  const isValid = !typed.trim() || day !== undefined;
  const years = [day, booked?.day].flatMap((one) => (one ? Number(one.slice(0, 4)) : []));
  if (booked && !booked.day) years.push(firmWallTime(new Date(booked.at)).getUTCFullYear());
  const year = Math.min(...years);
  const field = (
    <>
      <DateField
        label={t("after-sale.refund-day")}
        placeholder={booked ? f.day(booked.at) : t("after-sale.today")}
        value={typed}
        onChange={setTyped}
        error={!isValid && t("errors.billing.day", { value: typed })}
        data-testid="return-day"
      />
      {year < currentYear() && <Warning>{t("after-sale.earlier-year", { year: String(year) })}</Warning>}
    </>
  );
  return { field, day, isValid };
}

function Recalled({ open }: { open: ParcelReturnable }) {
  const { t } = useLocale();
  if (open.left === 0 || open.recalled.length === 0) return null;
  return <Warning>{t("after-sale.recalled", { name: open.title, lots: open.recalled.join(", ") })}</Warning>;
}

function LineFields(props: {
  open: ParcelReturnable;
  line: ParcelReturnLine;
  restock: boolean;
  isElsewhere: boolean;
  /** Its lots may also be those of another line. */
  sharesLots: boolean;
  onChange(line: ParcelReturnLine): void;
}) {
  const { t } = useLocale();
  const { open, line, onChange } = props;
  const needsLot = props.isElsewhere
    ? line.restock
    : open.lots.length > 1 && (line.quantity < open.left || props.sharesLots);
  const hasStock = line.quantity > 0 && open.lots.length > 0;
  return (
    <>
      <NumberInput
        label={t("after-sale.quantity", {
          name: joinParts(open.sku, open.title, props.isElsewhere ? null : open.lots.join(", ")),
          most: open.left,
        })}
        value={line.quantity || ""}
        placeholder="0"
        onChange={(value) => onChange({ ...line, quantity: Number(value) || 0 })}
        allowDecimal={false}
        allowNegative={false}
        hideControls
        data-testid={`return-quantity-${open.line}`}
      />
      <Recalled open={open} />
      {hasStock && (
        <Checkbox
          label={t("after-sale.restock")}
          checked={line.restock ?? props.restock}
          onChange={(event) => onChange({ ...line, restock: event.currentTarget.checked })}
        />
      )}
      {hasStock && needsLot && (
        <NativeSelect
          required
          label={t("fields.lot")}
          data={["", ...open.lots]}
          value={line.lot ?? ""}
          onChange={(event) => onChange({ ...line, lot: event.currentTarget.value || null })}
        />
      )}
    </>
  );
}

function ReturnDialog({ order, onClose, ...props }: DialogProps) {
  const { t, f } = useLocale();
  // As it was opened, so that a colleague's return in the meantime refuses this one.
  const [known] = useState(props.known);
  const [reason, setReason] = useState(known.next.reason);
  const [lines, setLines] = useState<ParcelReturnLine[]>(
    known.next.lines.map(({ line, quantity }) => ({ line, quantity })),
  );
  const entry: ParcelReturnEntry = { reason, lines: reason === "lost" ? [] : lines };
  const book = useRefreshingMutation<"parcel-return">();
  const preview = useCall(
    { call: "parcel-return-preview", order, entry },
    { keepPrevious: true, enabled: !book.isPending },
  );
  const { next, delivery, currency, only_in_shop } = preview.data ?? known;
  const refund = useRefund(next.refund, currency);
  const refundDay = useRefundDay();
  const money = (amount: number) => ({ amount: f.money({ amount, currency }) });
  const isReady = preview.isSuccess && !preview.isPlaceholderData && refund.amount !== undefined && refundDay.isValid;
  const booked = known.booked.length;
  const submit = () =>
    book.mutate(
      { call: "parcel-return", order, entry: { ...entry, refund: refund.amount, day: refundDay.day }, booked },
      { onSuccess: onClose },
    );
  const returnable = known.lines.filter((open) => open.left > 0);
  return (
    <Dialog opened onClose={onClose} title={t("fields.parcel_return")}>
      <SubmitForm className="sr-stack" onSubmit={submit}>
        <HelpTopic page="reference/parcels" />
        {returnable.length > 0 && (
          <NativeSelect
            label={t("after-sale.why")}
            value={reason}
            data={REASONS.map((value) => ({ value, label: t(`after-sale.reason.${value}`) }))}
            onChange={(event) => setReason(event.currentTarget.value as ParcelReturnReason)}
          />
        )}
        {(reason === "lost" ? [] : returnable).map((open) => (
          <LineFields
            key={open.line}
            open={open}
            line={lines.find((one) => one.line === open.line) ?? { line: open.line, quantity: 0 }}
            restock={next.lines.find((one) => one.line === open.line)?.restock ?? !known.is_elsewhere}
            isElsewhere={known.is_elsewhere}
            sharesLots={returnable.some((other) => other !== open && other.lots.some((lot) => open.lots.includes(lot)))}
            onChange={(line) => setLines([...lines.filter((one) => one.line !== open.line), line])}
          />
        ))}
        {known.is_elsewhere && <Hint>{t("after-sale.elsewhere")}</Hint>}
        {refund.field}
        {delivery > 0 && refund.amount === next.refund && <Hint>{t("after-sale.delivery", money(delivery))}</Hint>}
        {refundDay.field}
        {only_in_shop > 0 && <Warning>{t("after-sale.in-shop", money(only_in_shop))}</Warning>}
        <Hint>{t("after-sale.pay-in-shop")}</Hint>
        {reason !== "withdrawal" && <Hint>{t("after-sale.resend")}</Hint>}
        <ErrorBanner error={book.error ?? preview.error} />
        <Button type="submit" size="sm" disabled={!isReady} loading={book.isPending} data-testid="return-book">
          {t("after-sale.book")}
        </Button>
      </SubmitForm>
    </Dialog>
  );
}

function CorrectDialog({
  order,
  known,
  booked: [record, wrong],
  onClose,
}: DialogProps & { booked: [string, ParcelReturn] }) {
  const { t } = useLocale();
  const { field, amount } = useRefund(wrong.refund, known.currency);
  const refundDay = useRefundDay(wrong);
  const correct = useRefreshingMutation<"parcel-return-correct">();
  const send = (refund?: number, day?: string) =>
    correct.mutate({ call: "parcel-return-correct", order, record, refund, day }, { onSuccess: onClose });
  return (
    <Dialog opened onClose={onClose} title={t("fields.parcel_return")}>
      <SubmitForm
        className="sr-stack"
        onSubmit={() => amount !== undefined && refundDay.isValid && send(amount, refundDay.day)}
      >
        {field}
        {refundDay.field}
        <ErrorBanner error={correct.error} />
        <ButtonRow>
          <Button type="submit" size="sm" loading={correct.isPending}>
            {t("forms.save")}
          </Button>
          <SecondaryButton size="sm" onClick={() => send()} disabled={correct.isPending} data-testid="return-undo">
            {t("after-sale.undo")}
          </SecondaryButton>
        </ButtonRow>
      </SubmitForm>
    </Dialog>
  );
}

export function Returns({ order }: { order: string }) {
  const { t, f } = useLocale();
  const { data: known, error } = useCall({ call: "parcel-return-preview", order, entry: {} }, { fresh: true });
  const [dialog, setDialog] = useState<"return" | "erase" | [string, ParcelReturn] | null>(null);
  if (!known) return <ErrorBanner error={error} />;
  const money = (amount: number) => f.money({ amount, currency: known.currency });
  const shared = { order, known, onClose: () => setDialog(null) };
  const goods = ({ line, quantity, restock }: ParcelReturnLine) =>
    joinParts(
      `${quantity} × ${known.lines.find((one) => one.line === line)?.title ?? ""}`,
      restock ? null : t(known.is_elsewhere ? "after-sale.not-restocked" : "stock.written-off"),
    );
  return (
    <Section title={t("after-sale.title")} id="parcel-returns">
      {known.lines.map((open) => (
        <Recalled key={open.line} open={open} />
      ))}
      <PlainList>
        {known.booked.map(([record, one]) => (
          <li key={record}>
            {joinParts(
              one.day ? f.date(one.day) : f.day(one.at),
              t(one.lines.length || one.reason === "lost" ? `after-sale.reason.${one.reason}` : "after-sale.refund"),
              money(one.refund),
            )}{" "}
            <WhenUnlocked>
              <SecondaryButton onClick={() => setDialog([record, one])} data-testid="return-correct">
                {t("after-sale.correct")}
              </SecondaryButton>
            </WhenUnlocked>
            {one.lines.map((line) => (
              <Subline key={line.line}>{goods(line)}</Subline>
            ))}
          </li>
        ))}
      </PlainList>
      {known.refunded > 0 && (
        <Paragraph>{t("after-sale.refunded", { refunded: money(known.refunded), paid: money(known.paid) })}</Paragraph>
      )}
      <ButtonRow>
        <WhenUnlocked>
          <SecondaryButton onClick={() => setDialog("return")} data-testid="parcel-return">
            {t("after-sale.return")}
          </SecondaryButton>
          <SecondaryButton onClick={() => setDialog("erase")} data-testid="parcel-erase">
            {t("after-sale.erase")}
          </SecondaryButton>
        </WhenUnlocked>
      </ButtonRow>
      {dialog === "return" && <ReturnDialog {...shared} />}
      {dialog === "erase" && <EraseDialog {...shared} />}
      {Array.isArray(dialog) && <CorrectDialog {...shared} booked={dialog} />}
    </Section>
  );
}
