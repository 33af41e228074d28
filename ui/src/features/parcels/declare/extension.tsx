// The buttons that declare a selection and read receipts, and an order's declarations.

import { lazy, Suspense, useState } from "react";
import type { ParcelBorder, ParcelDeclaration } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Facts, Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { ReceiptsButton, ReceiptsResult, useReceiptImport } from "../../customs/filings/CustomsReceipts";
import { FilingReceipts } from "../../customs/filings/Receipts";
import { type ParcelExtension, SENT, type SelectionProps } from "../extensions";
import { OpenStateChip, openStateAt } from "./OpenStates";

const DeclareDialog = lazy(() => import("./DeclareDialog"));

function SelectionActions({ orders, mayBe }: SelectionProps) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  const isOne = orders.length === 1;
  const declared = useCall({ call: "parcel-declared", order: orders[0] ?? "" }, { enabled: isOne }).data;
  const isNext = mayBe("shipped") && !mayBe("to-ship") && !(isOne && (declared?.export || declared?.import));
  return (
    <>
      {mayBe(...SENT) && (
        <Action isMain={isNext} onClick={() => setOpen(true)} data-testid="parcels-declare">
          {t("parcel-customs.open")}
        </Action>
      )}
      <Suspense>{isOpen && <DeclareDialog orders={orders} onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}

function ListActions() {
  const { t } = useLocale();
  const reader = useReceiptImport();
  const { isSuccess, isError, reset } = reader.mutation;
  return (
    <>
      <ReceiptsButton reader={reader} />
      <Dialog opened={isSuccess || isError} onClose={reset} size="xl" title={t("filings.receipts.title")}>
        <ReceiptsResult reader={reader} />
        <Hint>{t("parcel-customs.receipts-why")}</Hint>
      </Dialog>
    </>
  );
}

function OrderSection({ order }: { order: string }) {
  const { t, f } = useLocale();
  const query = useCall({ call: "parcels-customs-status", orders: [order] });
  const status = query.data?.[0];
  const data = status?.declared;
  const mark = useRefreshingMutation<"parcels-customs-mark">();
  if (!status || !data) return <ErrorBanner error={query.error ?? status?.unreadable} />;
  if (!data.export && !data.import && status.open.length === 0) return null;
  const describe = (border: ParcelBorder, { at, stated }: ParcelDeclaration) => (
    <>
      {joinParts(f.stamp(at), stated?.reference ?? t("parcel-customs.elsewhere"), stated?.ioss)}{" "}
      <SecondaryButton
        size="compact-xs"
        onClick={() => mark.mutate({ call: "parcels-customs-mark", orders: [order], border, elsewhere: false })}
      >
        {t("parcel-customs.reopen")}
      </SecondaryButton>
      {stated?.lines.map(([tariff, quantity, value], n) => (
        <Hint key={n}>
          {joinParts(`${f.number(Number(quantity))} × ${tariff}`, `${stated.currency} ${f.number(Number(value))}`)}
        </Hint>
      ))}
    </>
  );
  const stateAt = (border: ParcelBorder) => {
    const open = openStateAt(border, status.open);
    const declaration = data[border];
    if (!open && !declaration) return null;
    return (
      <>
        {open && <OpenStateChip state={open} />} {declaration && describe(border, declaration)}
      </>
    );
  };
  return (
    <>
      <Section title={t("parcel-customs.title")} id="parcel-declared">
        <Facts
          items={[
            [t("parcel-customs.groups.export"), stateAt("export")],
            [t("parcel-customs.groups.import"), stateAt("import")],
          ]}
        />
        {(data.export?.stated || data.import?.stated) && <Hint>{t("parcel-customs.reopen-why")}</Hint>}
        <ErrorBanner error={mark.error} />
      </Section>
      {data.export && <FilingReceipts key={order} filing={order} />}
    </>
  );
}

export const extension: ParcelExtension = { rank: 30, SelectionActions, ListActions, OrderSection };
