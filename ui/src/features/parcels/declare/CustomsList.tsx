// The shipped parcels with their declarations, as a tab of Customs.

import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { ParcelBorder, ParcelCustomsStatus, ParcelRow } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { EmptyState, SecondaryButton } from "../../../components/Blocks";
import { type Column, descending, Table } from "../../../components/Table";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { type ListChip, ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import "../../../shared/list/list.css";
import { navigate, setQueryParameter, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { ParcelPanel } from "../orders/Detail";
import { useParcelRows } from "../orders/list";
import DeclareDialog from "./DeclareDialog";
import { OpenStateChip, openStateAt } from "./OpenStates";

function Declaration({ status, border }: { status: ParcelCustomsStatus | undefined; border: ParcelBorder }) {
  const { t, f } = useLocale();
  if (!status) return null;
  if (!status.declared) return <StateChip state="unreadable" />;
  const open = openStateAt(border, status.open);
  if (open) return <OpenStateChip state={open} />;
  const declaration = status.declared[border];
  if (!declaration) return "—";
  return joinParts(f.day(declaration.at), declaration.stated?.reference ?? t("parcel-customs.elsewhere"));
}

function useColumns(statuses: ParcelCustomsStatus[]): Column<ParcelRow>[] {
  const { t, f } = useLocale();
  const field = (key: string, cell: Column<ParcelRow>["cell"]) => ({ key, label: t(`parcels.field.${key}`), cell });
  const declared = (border: ParcelBorder): Column<ParcelRow> => ({
    key: border,
    label: t(`parcel-customs.groups.${border}`),
    cell: (row) => <Declaration border={border} status={statuses.find(({ order }) => order === row.subject)} />,
  });
  return [
    { ...field("number", (row) => row.number), always: true },
    field("date", ({ order }) => order && f.shortDate(order.sale.ordered_on)),
    field("shipped", ({ order }) => order && f.day(order.shipped_at)),
    field("country", ({ order }) => order?.sale.country),
    field("tracking", ({ order }) => order?.numbers.tracking),
    declared("export"),
    declared("import"),
  ];
}

function useChips(chosen: string, counts: Record<string, number | undefined> = {}): ListChip[] {
  const { t } = useLocale();
  const label = (name: string) =>
    t([`parcel-customs.chips.${name}`, "parcels.list.undeclared"], { name: name.toUpperCase() });
  return [...new Set(["", ...Object.keys(counts), chosen])].map((name) => ({
    id: name || "all",
    label: name ? label(name) : t("lists.all"),
    count: name ? (counts[name] ?? 0) : undefined,
    pressed: name === chosen,
    onClick: () => setQueryParameter("undeclared", name),
  }));
}

const openParcel = (row: ParcelRow) => navigate(["subject", row.subject]);

export function CustomsList() {
  const { t } = useLocale();
  const { query } = useRoute();
  const open = query.get("open");
  const undeclared = query.get("undeclared") ?? undefined;
  const [typed, setTyped] = useState("");
  const [text] = useDebouncedValue(typed.trim() || undefined, 150);
  const filter = { shipped_only: true, undeclared, text, descending: true };
  const { page, rowAt, onRange } = useParcelRows(filter);
  const orders = page.data?.rows.map((row) => row.subject) ?? [];
  const enabled = orders.length > 0;
  const statuses = useCall({ call: "parcels-customs-status", orders }, { enabled, keepPrevious: true });
  const columns = useColumns(statuses.data ?? []);
  const selection = useCallMutation<"parcels-select">();
  const chips = useChips(undeclared ?? "", page.data?.undeclared);
  const isEmpty = page.data?.total === 0 && !page.isPlaceholderData && !undeclared && !typed && !text;
  return (
    <div className={open ? "sr-split sr-split-open" : "sr-split"}>
      <div className="sr-list">
        {!isEmpty && (
          <ListToolbar
            search={<SearchField placeholder={t("parcels.list.search")} value={typed} onText={setTyped} />}
            chips={chips}
          >
            {undeclared && enabled && (
              <WhenUnlocked>
                <SecondaryButton size="xs" onClick={() => selection.mutate({ call: "parcels-select", filter })}>
                  {t("parcel-customs.open")}
                </SecondaryButton>
              </WhenUnlocked>
            )}
          </ListToolbar>
        )}
        <QueryStatus query={page} lines={10} />
        <ErrorBanner error={statuses.error ?? selection.error} />
        {page.data?.total === 0 && (
          <EmptyState>{t(isEmpty ? "parcel-customs.none-shipped" : "lists.nothing")}</EmptyState>
        )}
        {page.data && page.data.total > 0 && (
          <Table
            id="parcel-declarations"
            label={t("parcel-customs.title")}
            columnsLabel={t("lists.columns")}
            columns={columns}
            count={page.data.total}
            rowAt={rowAt}
            keyOf={(row) => row.subject}
            selected={open}
            sort={descending("date")}
            onSelect={(row) => setQueryParameter("open", row.subject)}
            onOpen={openParcel}
            onRange={onRange}
          />
        )}
        {selection.data && <DeclareDialog orders={selection.data} onClose={selection.reset} />}
      </div>
      {open && <ParcelPanel order={open} onClose={() => setQueryParameter("open", "")} />}
    </div>
  );
}
