// Takes what a person knows of the selected goods: their lots, that they did not leave, or that they are deducted.

import { Button, Checkbox, Group } from "@mantine/core";
import { useState } from "react";
import type { UnknownLotAnswer, UnknownLotProduct, UnknownLotRow } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Link, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { subjectUrl } from "../../../shared/navigation/route";
import { Problems } from "../batch/Problems";

function Lots({ product, named, set }: { product: UnknownLotProduct; named: string[]; set(lots: string[]): void }) {
  const { t, f } = useLocale();
  return (
    <Checkbox.Group
      label={joinParts(product.number, f.local(product.name))}
      description={named.length > 1 && t("unknown-lots.in-order", { lots: named.join(" → ") })}
      value={named}
      onChange={set}
    >
      <Group mt={4}>
        {product.lots.map(([lot, quantity]) => (
          <Checkbox key={lot} value={lot} label={`${lot} (${f.quantity(quantity)})`} />
        ))}
        <Link href={subjectUrl(product.product)}>{t("unknown-lots.other-lot")}</Link>
      </Group>
    </Checkbox.Group>
  );
}

export function Answer(props: { rows: UnknownLotRow[]; products: UnknownLotProduct[]; onSubmit(): void }) {
  const { t } = useLocale();
  const { rows } = props;
  const [ticked, setTicked] = useState<Record<string, string[]>>({});
  const [isAsking, setAsking] = useState(false);
  const settle = useRefreshingMutation<"unknown-lots-settle">();
  const subjects = [...new Set(rows.map((row) => row.subject))];
  const shipped = new Set(rows.map((row) => row.product));
  const products = props.products.filter(({ product }) => shipped.has(product));
  const namedOf = ({ product, lots }: UnknownLotProduct) =>
    (ticked[product] ?? []).filter((named) => lots.some(([lot]) => lot === named));
  const lots = products.flatMap((one) => namedOf(one).map((lot) => ({ product: one.product, lot })));
  const submit = (answer: UnknownLotAnswer) => {
    setAsking(false);
    props.onSubmit();
    settle.mutate({ call: "unknown-lots-settle", subjects, answer, lots, products: [...shipped] });
  };
  const offer = (answer: UnknownLotAnswer, onClick = () => submit(answer)) => (
    <SecondaryButton onClick={onClick} disabled={settle.isPending} data-testid={`unknown-lots-${answer}`}>
      {t(`unknown-lots.answer.${answer}`)}
    </SecondaryButton>
  );
  return (
    <>
      {products.map((one) => (
        <Lots
          key={one.product}
          product={one}
          named={namedOf(one)}
          set={(named) => setTicked({ ...ticked, [one.product]: named })}
        />
      ))}
      {rows.length > 0 && (
        <ButtonRow>
          <Button
            onClick={() => submit("named")}
            disabled={lots.length === 0}
            loading={settle.isPending}
            data-testid="unknown-lots-named"
          >
            {t("unknown-lots.answer.named", { number: subjects.length })}
          </Button>
          {rows.some((row) => row.cause === "elsewhere" && row.is_in_stock) && offer("deducted")}
          {rows.some((row) => row.is_deducted) && offer("not-deducted")}
          {rows.every((row) => row.cause !== "overdrawn") && offer("stayed", () => setAsking(true))}
        </ButtonRow>
      )}
      {settle.data && <Paragraph role="status">{t("unknown-lots.settled", { number: settle.data.settled })}</Paragraph>}
      <Problems problems={settle.data?.problems} />
      <ErrorBanner error={settle.error} />
      <Dialog opened={isAsking} onClose={() => setAsking(false)} title={t("unknown-lots.answer.stayed")}>
        <Paragraph>{t("unknown-lots.stayed-why", { number: subjects.length })}</Paragraph>
        <ButtonRow>
          <Button onClick={() => submit("stayed")} data-testid="unknown-lots-confirm">
            {t("unknown-lots.answer.stayed")}
          </Button>
        </ButtonRow>
      </Dialog>
    </>
  );
}
