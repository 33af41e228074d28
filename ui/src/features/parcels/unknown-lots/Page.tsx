// Lists what was shipped with its lot unknown, and names the lots of many shipments and orders at once.

import { Checkbox, Group, SegmentedControl, Stack, TextInput } from "@mantine/core";
import { useState } from "react";
import type { UnknownLotRow } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Link, PageFrame, PageHead, Paragraph } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { HelpTopic } from "../../../shared/navigation/help";
import { routeUrl, subjectUrl, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { Answer } from "./Answer";

const PAGE_SIZE = 50;
const GROUPS = ["rejected", "overdrawn", "elsewhere", "unpacked", "earlier"];

function groupOf(row: UnknownLotRow) {
  if (row.cause === "rejected" || row.cause === "overdrawn" || row.cause === "unpacked") return row.cause;
  return row.is_in_stock ? "elsewhere" : "earlier";
}

interface RowsProps {
  rows: UnknownLotRow[];
  unticked: Set<string>;
  setUnticked(subjects: Set<string>): void;
}

function Rows({ rows, unticked, setUnticked }: RowsProps) {
  const { t, f } = useLocale();
  const [turnedTo, setOffset] = useState(0);
  const offset = turnedTo < rows.length ? turnedTo : 0;
  const areAllTicked = rows.every((row) => !unticked.has(row.subject));
  const canAnswer = rows.some((row) => row.cause !== "unpacked");
  const toggle = (subject: string) => {
    const next = new Set(unticked);
    if (!next.delete(subject)) next.add(subject);
    setUnticked(next);
  };
  return (
    <Stack gap="xs" data-testid="unknown-lots">
      {canAnswer && (
        <Checkbox
          label={t("unknown-lots.all")}
          checked={areAllTicked}
          onChange={() => setUnticked(new Set(areAllTicked ? rows.map((row) => row.subject) : []))}
        />
      )}
      {rows.slice(offset, offset + PAGE_SIZE).map((row) => (
        <Group key={`${row.subject} ${row.product}`} gap="sm" wrap="nowrap">
          {canAnswer && (
            <Checkbox
              aria-label={row.number}
              checked={!unticked.has(row.subject)}
              onChange={() => toggle(row.subject)}
            />
          )}
          <Link href={subjectUrl(row.subject)}>{row.number}</Link>
          <span>
            {joinParts(
              f.date(row.day),
              f.local(row.customer),
              `${f.quantity(row.quantity)} ${shortId(row.product)}`,
              row.picked.length > 0 && t("unknown-lots.picked", { lots: f.list(row.picked) }),
              row.cause === "unexplained" && t("unknown-lots.unexplained"),
            )}
          </span>
          {row.cause === "unpacked" && (
            <Link href={routeUrl(["orders", "goods-issue"], { subject: row.subject })}>{t("unknown-lots.open")}</Link>
          )}
        </Group>
      ))}
      <Pager offset={offset} size={PAGE_SIZE} total={rows.length} onTurn={setOffset} />
    </Stack>
  );
}

export function UnknownLotsPage() {
  const { t } = useLocale();
  const { query } = useRoute();
  const asked = useCall({ call: "unknown-lots", product: query.get("product") ?? undefined }, { fresh: true });
  const subject = query.get("product") ?? "";
  const stock = useCall({ call: "stock-on-hand", subject, offset: 0 }, { enabled: subject !== "" }).data;
  const [chosenGroup, setGroup] = useState<string>();
  const [filter, setFilter] = useState({ number: query.get("number") ?? "", from: "", to: "" });
  const [unticked, setUnticked] = useState(new Set<string>());
  if (!asked.data) return <QueryStatus query={asked} />;
  const found = asked.data.rows.filter(
    ({ number, day }) =>
      number.toLowerCase().includes(filter.number.trim().replace(/^#/, "").toLowerCase()) &&
      day >= filter.from &&
      (!filter.to || day <= filter.to),
  );
  const group = chosenGroup ?? GROUPS.find((name) => found.some((row) => groupOf(row) === name)) ?? "rejected";
  const groups = GROUPS.filter((name) => name === group || found.some((row) => groupOf(row) === name));
  const rows = found.filter((row) => groupOf(row) === group);
  return (
    <PageFrame layout="narrow">
      <HelpTopic page="reference/goods" />
      <PageHead title={t("unknown-lots.title")} />
      <Stack gap="sm">
        <Group align="end">
          {(["number", "from", "to"] as const).map((name) => (
            <TextInput
              key={name}
              type={name === "number" ? "search" : "date"}
              label={t(`unknown-lots.filter.${name}`)}
              value={filter[name]}
              onChange={(event) => setFilter({ ...filter, [name]: event.currentTarget.value })}
            />
          ))}
          {groups.length > 1 && (
            <SegmentedControl
              value={group}
              onChange={setGroup}
              data={groups.map((value) => ({ value, label: t(`unknown-lots.group.${value}`) }))}
            />
          )}
        </Group>
        <Paragraph>{t(rows.length > 0 ? `unknown-lots.why.${group}` : "unknown-lots.none")}</Paragraph>
        {stock?.shipped_by_events && <Paragraph>{t("unknown-lots.by-events")}</Paragraph>}
        {group === "unpacked" ? (
          [...new Set(rows.map((row) => row.product))].map((product) => (
            <Link key={product} href={subjectUrl(product)}>
              {joinParts(t("unknown-lots.count"), shortId(product))}
            </Link>
          ))
        ) : (
          <WhenUnlocked>
            <Answer
              key={group}
              rows={rows.filter((row) => !unticked.has(row.subject))}
              products={asked.data.products}
              // A second click must not reach the next group.
              onSubmit={() => setGroup(group)}
            />
          </WhenUnlocked>
        )}
        {rows.length > 0 && <Rows rows={rows} unticked={unticked} setUnticked={setUnticked} />}
      </Stack>
    </PageFrame>
  );
}
