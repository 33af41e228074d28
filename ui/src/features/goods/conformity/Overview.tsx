// The conformity of all our products, where one certificate is entered for many, and the rules in use.

import { Button, Checkbox, FileButton } from "@mantine/core";
import { useState } from "react";
import type { ConformityChange, GoodsConformity } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import * as B from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ConformityChip, isExpiring, useConformityText } from "../../../shared/goods/Conformity";
import { subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { CertificateDialog } from "./Certificates";

const PAGE_ROWS = 100;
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

function ProductRow({ goods, ticked, tick }: { goods: GoodsConformity; ticked: boolean; tick(): void }) {
  const { t, f } = useLocale();
  const text = useConformityText();
  return (
    <tr data-testid={`conformity-row-${goods.number}`}>
      <td>
        <Checkbox
          size="xs"
          aria-label={t("conformity.tick", { number: goods.number })}
          checked={ticked}
          onChange={tick}
        />
      </td>
      <td>
        <B.Link href={subjectUrl(goods.subject)}>{goods.number}</B.Link> {f.local(goods.name)}
      </td>
      <td>{goods.hs}</td>
      <td>
        {goods.markets.map((market) => (
          <ConformityChip key={market.market} market={market} />
        ))}
      </td>
      <td className="sr-soft">{goods.hs ? joinParts(...goods.markets.map(text.problems)) : t("conformity.no-hs")}</td>
    </tr>
  );
}

function Products({ all }: { all: GoodsConformity[] }) {
  const { t, f } = useLocale();
  const [filter, setFilter] = useState("all");
  const [limit, setLimit] = useState(PAGE_ROWS);
  const [ticked, setTicked] = useState<string[]>([]);
  const [entering, setEntering] = useState(false);
  const shown = all.filter((goods) => passes(goods, filter));
  const chosen = shown.filter((goods) => ticked.includes(goods.subject));
  const isAll = chosen.length === shown.length;
  return (
    <>
      <div className="sr-line">
        {FILTERS.map((name) => (
          <FilterChip
            key={name}
            id={`chip-${name}`}
            label={t([`conformity.filter.${name}`, `conformity.status.${name}`])}
            count={f.number(all.filter((goods) => passes(goods, name)).length)}
            pressed={filter === name}
            onClick={() => setFilter(name)}
          />
        ))}
        <WhenUnlocked>
          <Button
            size="xs"
            ml="auto"
            disabled={!chosen.length}
            onClick={() => setEntering(true)}
            data-testid="certificate-add"
          >
            {t("conformity.add")}
          </Button>
        </WhenUnlocked>
      </div>
      {shown.length === 0 && <B.EmptyState>{t("conformity.empty")}</B.EmptyState>}
      <table className="sr-conformity-table" hidden={shown.length === 0}>
        <thead>
          <tr>
            <td>
              <Checkbox
                size="xs"
                aria-label={t("conformity.tick-all")}
                checked={isAll}
                onChange={() => setTicked(isAll ? [] : shown.map((goods) => goods.subject))}
              />
            </td>
            {["conformity.product", "fields.hs", "conformity.title", "conformity.open-points"].map((key) => (
              <th key={key}>{t(key)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.slice(0, limit).map((goods) => (
            <ProductRow
              key={goods.subject}
              goods={goods}
              ticked={ticked.includes(goods.subject)}
              tick={() => setTicked(toggled(ticked, goods.subject))}
            />
          ))}
        </tbody>
      </table>
      {shown.length > limit && (
        <B.QuietButton onClick={() => setLimit(limit * 4)}>{t("conformity.show-more")}</B.QuietButton>
      )}
      {entering && <CertificateDialog goods={chosen} close={() => setEntering(false)} />}
    </>
  );
}

export function ConformityOverview() {
  const query = useCall({ call: "conformity", query: { subjects: [] } });
  return (
    <>
      {query.data ? <Products all={query.data.goods} /> : <QueryStatus query={query} />}
      <Rules />
    </>
  );
}
