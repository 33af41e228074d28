// The form field for choosing and adjusting clauses, each previewed as the text that both parties will sign.

import { Checkbox } from "@mantine/core";
import { IconCopyPlus } from "@tabler/icons-react";
import { errorMessage } from "../../../api/errors";
import type { Detail, UserError } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Fieldset, IconButton, PlainList } from "../../../components/Blocks";
import { LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { Fields } from "../../../shared/form/Fields";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { FieldError } from "../../../shared/inputs/controls";
import { useParts } from "../../../shared/navigation/parts";
import { useSession } from "../../../shared/session/session";
import { ClauseText } from "./ClauseText";
import { buildClause, type ClauseDraft, clauseFields, clauseProblems, draftFromTemplate } from "./clauses";

/** Clause types that may occur more than once, such as two certificates or two payments. */
const REPEATABLE_CLAUSES = ["failed", "uncertified", "due"];

/** The order of a form that offers a contract or amends one. */
function orderOf(detail: Detail | null): string | null {
  if (detail?.view.type === "contract") return detail.view.order;
  return detail?.view.type === "order" ? detail.row.subject : null;
}

interface ClauseRowProps {
  row: ClauseDraft;
  path: string;
  detail: Detail | null;
  problems: UserError[];
  set(row: ClauseDraft): void;
  duplicate(): void;
}

/** Errors that concern a whole clause rather than one field. */
function ClauseErrors({ problems, path }: { path: string; problems: UserError[] }) {
  const { t } = useLocale();
  const whole = problems.filter(({ field }) => [path, `${path}.when`, `${path}.owes`].includes(field ?? ""));
  return whole.map((problem) => (
    <p key={problem.code} className="sr-field-error">
      {errorMessage(t, problem)}
    </p>
  ));
}

function ClauseParameters({ row, path, detail, problems, set }: ClauseRowProps) {
  const { DepositProposer } = useParts();
  const session = useSession();
  return (
    <>
      <Fields
        kind={`contracts.${row.owes === "per-day" ? row.owes : row.when}`}
        fields={clauseFields(row)}
        values={row.values}
        prefix={`${path}.`}
        problems={problems}
        detail={detail}
        me={session.party ?? ""}
        set={(next) => set({ ...row, values: next })}
      />
      {row.when === "due" && detail?.view.type === "order" && (
        <DepositProposer
          order={detail}
          side={row.values.debtor === "seller" ? "seller" : "buyer"}
          onApply={(share) => set({ ...row, values: { ...row.values, share } })}
        />
      )}
      <ClauseErrors path={path} problems={problems} />
    </>
  );
}

function ClauseRow(props: ClauseRowProps) {
  const { t, f } = useLocale();
  const { row, path, detail } = props;
  const order = orderOf(detail);
  const name = f.local(row.name) || t(`values.when.${row.when}`);
  return (
    <li className={row.chosen ? "sr-clause sr-clause-chosen" : "sr-clause"} data-testid={`clause-${path}`}>
      <div className="sr-clause-head">
        <Checkbox
          label={<strong>{name}</strong>}
          checked={row.chosen}
          onChange={(event) => props.set({ ...row, chosen: event.currentTarget.checked })}
        />
        {row.chosen && REPEATABLE_CLAUSES.includes(row.when) && (
          <IconButton
            onClick={props.duplicate}
            aria-label={t("contracts.again", { name })}
            title={t("contracts.again", { name })}
          >
            <IconCopyPlus size={16} />
          </IconButton>
        )}
      </div>
      {order && <ClauseText order={order} clause={buildClause(row).clause} />}
      {row.chosen && <ClauseParameters {...props} />}
    </li>
  );
}

export function ClausesField({ detail, path, problems, value, set, label }: CustomFieldProps) {
  const order = orderOf(detail);
  const saved = value as ClauseDraft[] | undefined;
  const templates = useCall({ call: "contract-templates", order: order ?? "" }, { enabled: order !== null && !saved });
  const rows = saved ?? templates.data?.map(draftFromTemplate);
  const own = problems.find((problem) => problem.field === path);
  if (templates.isError) return <QueryError query={templates} />;
  if (!rows) return <LoadingSkeleton />;
  const put = (place: number, ...next: ClauseDraft[]) =>
    set([...rows.slice(0, place), ...next, ...rows.slice(place + 1)]);
  let chosen = 0;
  return (
    <Fieldset path={path} legend={label}>
      <PlainList>
        {rows.map((row, n) => {
          // Error paths index only the chosen clauses; the others get a negative index that no rule reports.
          const place = row.chosen ? chosen++ : null;
          const at = place === null ? `${path}.-${n}` : `${path}.${place}`;
          return (
            <ClauseRow
              key={n}
              row={row}
              path={at}
              detail={detail}
              problems={place === null ? [] : clauseProblems(problems, path, place)}
              set={(next) => put(n, next)}
              duplicate={() => put(n, row, { ...row, values: { ...row.values } })}
            />
          );
        })}
      </PlainList>
      <FieldError error={own} />
    </Fieldset>
  );
}
