// The conformity of all our products, where one certificate is entered for many, and the rules in use.

import { Button, Checkbox, FileButton } from "@mantine/core";
import { useState } from "react";
import type { ConformityChange, GoodsConformity } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import * as B from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { ascending } from "../../../components/Table";
import { CreateFirstButton } from "../../../shared/actions/CreateButton";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar } from "../../../shared/list/Toolbar";
import { subjectUrl, useFilterParameter } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { CertificateDialog } from "./Certificates";
import { ConformityChip, isExpiring, useConformityText } from "./Conformity";

const FILTERS = ["all", "not-conforming", "expiring", "conforming", "not-assessed"];
const passes = (goods: GoodsConformity, filter: string) =>
  filter === "all" || goods.markets.some((one) => (filter === "expiring" ? isExpiring(one) : one.status === filter));
const toggled = (list: string[], one: string) =>
  list.includes(one) ? list.filter((other) => other !== one) : [...list, one];

function Rules() {
  const { t, f } = useLocale();
  const text = useConformityText();
  const { data } = useCall({ call: "conformity-rules" });
  const save = useRefreshingMutation<"conformity-change">();
  if (!data) return null;
  const { pack, markets } = data;
  const change = (input: ConformityChange) => save.mutate({ call: "conformity-change", input });
  const load = async (file: File | null) => file && change({ change: "pack", file: await base64Of(file) });
  const download = async () =>
    saveFile("conformity-rules.json", await base64Of(new Blob([JSON.stringify(pack, null, 2)])));
  const days = { day: f.date(pack.edition), bundled: f.date(data.bundled) };
  return (
    <B.Section title={t("conformity.rules")} id="conformity-rules">
      <div className="sr-stack">
        <div className="sr-line">
          {t("conformity.markets")}
          {Object.keys(pack.markets).map((market) => (
            <Checkbox
              key={market}
              label={text.market(market)}
              checked={markets.includes(market)}
              disabled={markets.length === 1 && markets.includes(market)}
              onChange={() => change({ change: "markets", markets: toggled(markets, market) })}
            />
          ))}
        </div>
        <B.Hint>{t(data.custom ? "conformity.rules-custom" : "conformity.rules-bundled", days)}</B.Hint>
        <B.ButtonRow>
          <B.SecondaryButton onClick={download}>{t("conformity.rules-save")}</B.SecondaryButton>
          <WhenUnlocked>
            <FileButton
              key={save.submittedAt}
              onChange={load}
              inputProps={{ "aria-label": t("conformity.rules-load") }}
            >
              {(button) => <B.SecondaryButton {...button}>{t("conformity.rules-load")}</B.SecondaryButton>}
            </FileButton>
            {data.custom && (
              <B.SecondaryButton onClick={() => change({ change: "pack", file: null })}>
                {t("conformity.rules-reset")}
              </B.SecondaryButton>
            )}
          </WhenUnlocked>
        </B.ButtonRow>
        <ErrorBanner error={save.error} />
      </div>
      <ul className="sr-plain sr-entries">
        {pack.rules
          .filter((rule) => markets.includes(rule.market))
          .map((rule) => (
            <li key={rule.id}>
              <div>
                {joinParts(text.market(rule.market), f.local(rule.name))}
                <B.Subline>
                  {joinParts(
                    rule.source,
                    rule.from && t("conformity.rule-from", { day: f.date(rule.from) }),
                    rule.until && t("conformity.rule-until", { day: f.date(rule.until) }),
                    t(rule.checked ? "conformity.checked" : "conformity.unchecked", { day: f.date(rule.checked) }),
                  )}
                </B.Subline>
              </div>
            </li>
          ))}
      </ul>
    </B.Section>
  );
}

function useColumns(): RowsColumn<GoodsConformity>[] {
  const { t, f } = useLocale();
  const text = useConformityText();
  const name = (goods: GoodsConformity) => f.local(goods.name);
  return [
    {
      key: "number",
      label: t("columns.number"),
      cell: (goods) => <B.Link href={subjectUrl(goods.subject)}>{goods.number}</B.Link>,
      sortValue: ({ number }) => number,
    },
    { key: "name", label: t("columns.name"), cell: name, sortValue: name },
    { key: "hs", label: t("fields.hs"), cell: ({ hs }) => hs },
    {
      key: "markets",
      label: t("conformity.title"),
      cell: ({ markets }) => (
        <span className="sr-cell-chips">
          {markets.map((market) => (
            <ConformityChip key={market.market} market={market} />
          ))}
        </span>
      ),
    },
    {
      key: "open",
      label: t("conformity.open-points"),
      cell: ({ hs, markets }) => (
        <B.Soft>{hs ? joinParts(...markets.map(text.problems)) : t("conformity.no-hs")}</B.Soft>
      ),
    },
  ];
}

function Products({ all }: { all: GoodsConformity[] }) {
  const { t } = useLocale();
  const [filter, setFilter] = useFilterParameter("chip", "all");
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const [entering, setEntering] = useState(false);
  const columns = useColumns();
  const shown = all.filter((goods) => passes(goods, filter));
  const chosen = shown.filter((goods) => ticked.has(goods.subject));
  const chips = FILTERS.map((id) => ({
    id,
    label: t([`conformity.filter.${id}`, `conformity.status.${id}`]),
    count: all.filter((goods) => passes(goods, id)).length,
    pressed: filter === id,
    onClick: () => setFilter(id),
  }));
  if (all.length === 0)
    return (
      <B.EmptyState action={<CreateFirstButton kind="supply-chain.product-defined" />}>
        {t("conformity.empty")}
      </B.EmptyState>
    );
  return (
    <ListFrame>
      <ListToolbar chips={chips}>
        <WhenUnlocked>
          <Button size="xs" disabled={!chosen.length} onClick={() => setEntering(true)} data-testid="certificate-add">
            {t("conformity.add")}
          </Button>
        </WhenUnlocked>
      </ListToolbar>
      {shown.length === 0 ? (
        <B.EmptyState>{t("lists.nothing")}</B.EmptyState>
      ) : (
        <RowsTable
          id="conformity"
          label={t("tables.conformity")}
          columns={columns}
          rows={shown}
          keyOf={({ subject }) => subject}
          sort={ascending("number")}
          onOpen={({ subject }) => openUrl(subjectUrl(subject))}
          selection={{ ticked: new Set(chosen.map(({ subject }) => subject)), set: setTicked }}
        />
      )}
      {entering && <CertificateDialog goods={chosen} close={() => setEntering(false)} />}
    </ListFrame>
  );
}

export function ConformityOverview() {
  const query = useCall({ call: "conformity", query: { subjects: [] } });
  return (
    <div className="sr-conformity-page">
      {query.data ? <Products all={query.data.goods} /> : <QueryStatus query={query} />}
      <Rules />
    </div>
  );
}
