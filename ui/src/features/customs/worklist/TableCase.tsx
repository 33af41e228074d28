// The page of a declaration that came in a table: its reasons, its cells, and the decisions noted on it.

import { Button, Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Decision, OfficerCase } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  ButtonRow,
  DetailTop,
  EmptyState,
  Facts,
  Hint,
  PageFrame,
  PageHead,
  PlainList,
  Section,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { DECISIONS } from "../cases/Decide";
import { Assessment } from "./Assessment";
import { CaseNumbers } from "./Numbers";

function Decisions({ one }: { one: OfficerCase }) {
  const { t, f } = useLocale();
  const [note, setNote] = useState("");
  const [atFault, setAtFault] = useState(one.decisions.at(-1)?.at_fault ?? false);
  const save = useRefreshingMutation<"declaration-decide">();
  const decide = (decision: Decision) =>
    save.mutate(
      { call: "declaration-decide", id: one.id, decision, at_fault: atFault, note },
      { onSuccess: () => setNote("") },
    );
  return (
    <Section title={t("risk.decide.title")} id="noted-decisions">
      <div className="sr-stack">
        <PlainList aria-live="polite">
          {one.decisions.map((noted, n) => (
            <li key={n}>
              <strong>{t(`risk.decided.${noted.decision}`)}</strong>
              {` · ${joinParts(f.time(noted.at), noted.at_fault && t("risk.decide.at-fault"), noted.note)}`}
            </li>
          ))}
        </PlainList>
        {one.reasons.some((reason) => reason.source === "sanctions") && <Warning>{t("risk.decide.sanctions")}</Warning>}
        <TextInput
          label={t("risk.columns.note")}
          value={note}
          onChange={(event) => setNote(event.currentTarget.value)}
          data-testid="field-note"
        />
        <Checkbox
          label={t("risk.decide.at-fault")}
          checked={atFault}
          onChange={(event) => setAtFault(event.currentTarget.checked)}
          data-testid="field-at_fault"
        />
        <ButtonRow>
          {DECISIONS.map((decision) => (
            <Button
              key={decision}
              size="sm"
              variant="default"
              disabled={save.isPending}
              onClick={() => decide(decision)}
              data-testid={`decide-${decision}`}
            >
              {t(`values.decision.${decision}`)}
            </Button>
          ))}
        </ButtonRow>
        <ErrorBanner error={save.error} />
        <Hint>{t("risk.decide.local")}</Hint>
      </div>
    </Section>
  );
}

export function TableCase({ id }: { id: string }) {
  const { t } = useLocale();
  const query = useCall({ call: "officer-case", id });
  const one = query.data;
  if (one === undefined) return <QueryStatus query={query} />;
  if (one === null) return <EmptyState>{t("errors.risk.unknown-case")}</EmptyState>;
  const distinct = (cells: string[]) => (new Set(cells).size === 1 ? cells[0] : cells.join(" | "));
  return (
    <PageFrame layout="wide">
      <PageHead title={`${t("types.filing")} ${one.number}`} subtitle={joinParts(one.firm, one.goods, one.table)}>
        <Action href={routeUrl(["customs", "desk"])}>{t("risk.open")}</Action>
      </PageHead>
      <DetailTop>
        <CaseNumbers id={id} mrn={one.mrn} eori={one.eori} editable />
      </DetailTop>
      <Assessment one={one} />
      <Decisions key={id} one={one} />
      <Section title={t("risk.table.cells")}>
        <Facts items={one.cells.map(([name, cells]) => [t(`risk.columns.${name}`, name), distinct(cells)])} />
      </Section>
    </PageFrame>
  );
}
