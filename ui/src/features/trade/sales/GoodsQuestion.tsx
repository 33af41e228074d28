// Asks whether the unshipped goods of a sale have left, on which day and from which lots.

import { Button, Group, TextInput } from "@mantine/core";
import { useState } from "react";
import { asUserError } from "../../../api/errors";
import type { GoodsIssue, IssueLine, Review, ShortfallAnswer, UnshippedGoods, UserError } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Paragraph, QuietButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { countryChoices } from "../../../shared/form/countries";
import { DateField } from "../../../shared/form/DateField";
import { localiseDateInput, parseDate } from "../../../shared/form/dates";
import { decimalToTrimmedInput, parseAmount } from "../../../shared/form/numbers";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { Shortfall, shortfallOf } from "../packing/Shortfall";

/** A line with its quantity as it is typed. */
type LotRow = IssueLine & { text: string };

const rowOf = (line: IssueLine): LotRow => ({
  ...line,
  text: decimalToTrimmedInput(line.quantity.value, line.quantity.scale),
});

/** Null if its quantity is no number. An empty one is 0. */
function lineOf({ text, ...line }: LotRow): IssueLine | null {
  const amount = parseAmount(text.trim() || "0", line.quantity.unit);
  return amount && amount !== "ambiguous" ? { ...line, quantity: { ...line.quantity, ...amount } } : null;
}

function LotRows({ rows, setRows }: { rows: LotRow[]; setRows(rows: LotRow[]): void }) {
  const { t } = useLocale();
  return rows.map((row, at) => {
    const replace = (...next: LotRow[]) => setRows([...rows.slice(0, at), ...next, ...rows.slice(at + 1)]);
    return (
      <Group key={at} align="end" wrap="nowrap">
        <TextInput
          label={joinParts(shortId(row.product), t(`units.${row.quantity.unit}`, { count: 2 }))}
          inputMode="decimal"
          value={row.text}
          error={!lineOf(row) && t("errors.not-a-number")}
          onChange={(event) => replace({ ...row, text: event.currentTarget.value })}
          data-testid={`issue-quantity-${at}`}
        />
        <TextInput
          label={t("fields.lot")}
          placeholder={t("goods-issue.any-lot")}
          value={row.lot ?? ""}
          onChange={(event) => replace({ ...row, lot: event.currentTarget.value })}
          data-testid={`issue-lot-${at}`}
        />
        <QuietButton onClick={() => replace(row, { ...row, text: "", lot: null })}>
          {t("goods-issue.further-lot")}
        </QuietButton>
      </Group>
    );
  });
}

interface QuestionProps {
  goods: UnshippedGoods;
  /** If it fails, the question stays open with the reason. */
  onAnswer(answer: GoodsIssue): Promise<void>;
  onClose(): void;
}

/** What a *Yes* would say. Lots that nobody has changed are left to the core, which also knows of later counts. */
function useIssue(goods: UnshippedGoods) {
  const [typedDay, setTypedDay] = useState(() => localiseDateInput(goods.day));
  const [edited, setRows] = useState<LotRow[]>();
  const day = parseDate(typedDay)?.day;
  const request = { call: "goods-issue-lots", lines: goods.lines, day: day ?? "" } as const;
  const proposed = useCall(request, { enabled: goods.may_book && !!day, keepPrevious: true }).data;
  const lines = edited?.map(lineOf);
  return {
    ...{ typedDay, setTypedDay, setRows, day },
    rows: edited ?? (proposed ?? goods.lines).map(rowOf),
    isShort: !edited && !!proposed?.some((line) => !line.lot),
    isValid: !!day && !lines?.includes(null),
    lines: lines?.flatMap((line) => (line && line.quantity.value !== 0 ? [line] : [])),
  };
}

export function GoodsQuestion({ goods, onAnswer, onClose }: QuestionProps) {
  const { t, f } = useLocale();
  const { day, lines, ...issue } = useIssue(goods);
  const [origin, setOrigin] = useState<string>();
  const [error, setError] = useState<UserError>();
  const [shortfall, setShortfall] = useState<ShortfallAnswer>();
  const [isBusy, setBusy] = useState(false);
  const answer = (given: GoodsIssue) => {
    setBusy(true);
    setError(undefined);
    setShortfall(given.shortfall);
    onAnswer(given)
      .catch((problem) => setError(asUserError(problem)))
      .finally(() => setBusy(false));
  };
  const hasLeft = { has_left: true, day, lines, origin };
  const question = error && shortfallOf(error, shortfall);
  if (question) {
    const onShortfall = (shortfall: ShortfallAnswer) => answer({ ...hasLeft, shortfall });
    return <Shortfall question={question} onAnswer={onShortfall} onBack={() => setError(undefined)} />;
  }
  return (
    <Dialog opened size="lg" title={t("goods-issue.question", { number: shortId(goods.subject) })} onClose={onClose}>
      <Paragraph>{t("goods-issue.why", { goods: f.list(goods.lines.map((line) => goodsText(f, line))) })}</Paragraph>
      {goods.may_book && (
        <>
          <DateField
            label={t("goods-issue.day")}
            value={issue.typedDay}
            error={!day && t("errors.billing.day", { value: issue.typedDay })}
            onChange={issue.setTypedDay}
            data-testid="issue-day"
          />
          <LotRows rows={issue.rows} setRows={issue.setRows} />
          {issue.isShort && <Hint data-testid="issue-short">{t("goods-issue.short")}</Hint>}
        </>
      )}
      {(origin || error?.field === "origin") && (
        <SearchSelect
          label={t("packing.origin")}
          data={countryChoices(f)}
          value={origin ?? null}
          onChange={(country) => setOrigin(country ?? undefined)}
        />
      )}
      <ErrorBanner error={error} />
      <Group gap="xs" mt="md">
        <Button disabled={isBusy || !issue.isValid} onClick={() => answer(hasLeft)} data-testid="issue-yes">
          {t("goods-issue.yes")}
        </Button>
        <Button variant="default" disabled={isBusy} onClick={() => answer({ has_left: false })} data-testid="issue-no">
          {t("goods-issue.no")}
        </Button>
      </Group>
    </Dialog>
  );
}

export const goodsText = (f: ReturnType<typeof useLocale>["f"], { product, quantity }: IssueLine): string =>
  `${f.quantity(quantity)} ${shortId(product)}`;

type Answers = Record<string, GoodsIssue>;

/** Repeats the request for a review with the answers that it asks for, by sale. Show `dialog` beside the form. */
export function useReviewWithGoods(onDismissed?: () => void) {
  const [review, setReview] = useState<Review | null>(null);
  const [asked, setAsked] = useState<Pick<QuestionProps, "goods" | "onAnswer">>();
  const ask = async (request: (answers: Answers) => Promise<Review>, answers: Answers = {}): Promise<void> => {
    try {
      setReview(await request(answers));
      setAsked(undefined);
    } catch (problem) {
      const { question } = asUserError(problem).values;
      if (!question) throw problem;
      const goods: UnshippedGoods = JSON.parse(question);
      setAsked({ goods, onAnswer: (answer) => ask(request, { ...answers, [goods.subject]: answer }) });
    }
  };
  const onClose = () => {
    setAsked(undefined);
    onDismissed?.();
  };
  const dialog = asked && <GoodsQuestion key={asked.goods.subject} {...asked} onClose={onClose} />;
  return { review, ask, dialog, reset: () => setReview(null) };
}
