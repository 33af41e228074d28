// Exports the files that a declarant submits to customs: EU data elements, China's form, or CEB messages for its
// customs client. The app does not send them.

import { Button, TextInput } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { CebExport, CebParticulars, FilingView, UserError } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { FormFoot, Hint, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields, problemAt } from "../../../shared/form/Fields";
import { toFormValues } from "../../../shared/form/fill";
import type { Field } from "../../../shared/form/spec";
import { navigate } from "../../../shared/navigation/route";
import type { Body } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { FormFiles } from "../export-declaration/FormFiles";
import { DataSetFiles, DataSets } from "../filings/DataSets";
import { useCellName } from "./names";
import { formatUnitFactors, parseUnitFactors, StatutoryUnitFields } from "./Units";

const companyField = (path: string): Field => ({
  path,
  type: "group",
  collapsible: true,
  fields: [
    { path: "name", type: "text", optional: true },
    { path: "number", type: "text", optional: true },
  ],
});
const textField = (path: string): Field => ({ path, type: "text", optional: true });
const FIELDS: Field[] = [
  textField("exchange"),
  textField("office"),
  textField("border"),
  textField("port"),
  { path: "leaves", type: "day", optional: true },
  {
    path: "transport",
    type: "select",
    options: ["rail", "truck", "vessel", "barge", "air", "post"],
    optionPrefix: "values.mode",
  },
  { path: "simplified", type: "yes-no", options: ["list", "full"], wide: true },
  ...["sender", "platform", "carrier", "agent", "producer"].map(companyField),
];

/** Blank fields are sent as empty strings; the customs rules decide which may be empty. */
function toParticulars(body: Body, models: string[], particulars: CebParticulars): CebParticulars {
  const texts = Object.fromEntries(["exchange", "office", "border", "port"].map((name) => [name, ""]));
  // Post is no mode of a shipment, so it has a member of its own.
  const post = body.transport === "post" && { transport: particulars.transport, by_post: true };
  return {
    ...texts,
    ...body,
    ...post,
    leaves: String(body.leaves ?? "").slice(0, 10) || null,
    models: models.map((model) => model.trim()),
    at: particulars.at,
  } as unknown as CebParticulars;
}

function toFormProblem(problem: UserError): UserError {
  return { ...problem, field: problem.field?.replace(/^particulars\./, "") ?? null };
}

/** Marks the initially missing fields as required, rather than showing errors before the user has typed anything. */
function markRequired(fields: Field[], missed: UserError[], prefix = ""): Field[] {
  return fields.map((field) => {
    const path = `${prefix}${field.path}`;
    if (field.fields) return { ...field, fields: markRequired(field.fields, missed, `${path}.`) };
    return problemAt(missed, path, true) ? { ...field, optional: false } : field;
  });
}

/** One model field per declaration line, labelled with its goods. */
function ModelFields({
  view,
  set,
  models,
  problems,
}: {
  view: FilingView;
  models: string[];
  problems: UserError[];
  set(models: string[]): void;
}) {
  const { t } = useTranslation();
  const { lines } = view.declaration;
  const put = (at: number, model: string) => set(lines.map((_, n) => (n === at ? model : (models[n] ?? ""))));
  return (
    <fieldset className="sr-list-field sr-above">
      <legend>{t("fields.ceb.models")}</legend>
      <div className="sr-fields">
        {lines.map((line, n) => {
          const problem = problemAt(problems, `models.${n}`, true);
          return (
            <TextInput
              key={n}
              className="sr-field sr-wide"
              label={`${t("customs.line", { number: n + 1 })} · ${line.description}`}
              placeholder={t("fields.ceb.model")}
              value={models[n] ?? ""}
              error={problem && errorMessage(t, problem)}
              onChange={(e) => put(n, e.currentTarget.value)}
            />
          );
        })}
      </div>
    </fieldset>
  );
}

/** Whether the form has a field at which to show the problem. */
function hasField({ field }: UserError): boolean {
  return /^(models|units)\./.test(field ?? "") || FIELDS.some(({ path }) => field?.split(".")[0] === path);
}

function saveMessages({ files }: CebExport) {
  saveFiles(files);
}

function ParticularsForm({ initial, view }: { view: FilingView; initial: CebExport }) {
  const { t } = useTranslation();
  const { party } = useSession();
  const name = useCellName();
  const { particulars } = initial;
  const transport = particulars.by_post ? "post" : particulars.transport;
  const [values, setValues] = useState(() => toFormValues(FIELDS, { ...particulars, transport } as unknown as Body));
  const [models, setModels] = useState(particulars.models);
  const [units, setUnits] = useState(() => formatUnitFactors(particulars.units ?? []));
  const [parseProblems, setParseProblems] = useState<UserError[]>([]);
  const exportMutation = useCallMutation<"ceb-export">(saveMessages);
  const problems = [...parseProblems, ...(exportMutation.data?.problems.map(toFormProblem) ?? [])];
  const otherProblems = problems.filter((problem) => !hasField(problem));
  const run = () => {
    const result = parseUnitFactors(units);
    const typed = assembleBody(FIELDS, values);
    const unread = [...result.problems, ...typed.problems.filter(({ code }) => code !== "required")];
    setParseProblems(unread);
    if (unread.length) return exportMutation.reset();
    const entered = toParticulars(typed.body, models, particulars);
    exportMutation.mutate({
      call: "ceb-export",
      filing: view.subject,
      particulars: { ...entered, units: result.units, zone: particulars.zone },
    });
  };
  return (
    <div data-testid="ceb">
      <Hint>{t("customs.ceb-why")}</Hint>
      <Fields
        kind="ceb"
        fields={markRequired(FIELDS, initial.problems.map(toFormProblem))}
        values={values}
        problems={problems}
        detail={null}
        me={party ?? ""}
        set={setValues}
      />
      <ModelFields view={view} models={models} problems={problems} set={setModels} />
      <StatutoryUnitFields
        view={view}
        productUnits={units}
        reply={exportMutation.data ?? initial}
        problems={problems}
        set={setUnits}
      />
      <ul className="sr-plain sr-above">
        {otherProblems.map((problem) => (
          <li key={problem.code + problem.field} className="sr-field-error">
            {problem.field && <strong>{name(problem.field)} </strong>}
            {errorMessage(t, problem)}
          </li>
        ))}
      </ul>
      <ErrorBanner error={exportMutation.error} />
      <FormFoot>
        <Button onClick={run} loading={exportMutation.isPending} data-testid="ceb-make">
          {t("customs.ceb-make")}
        </Button>
        {exportMutation.data && (
          <span role="status" className="sr-soft" data-testid="ceb-made">
            {exportMutation.data.files.length
              ? t("customs.ceb-made", { count: exportMutation.data.files.length })
              : t("customs.ceb-unsaved")}
          </span>
        )}
      </FormFoot>
    </div>
  );
}

/** Saves the messages at once if they are complete, and otherwise asks for what they lack. */
function CebMessages({ view, isMain }: { view: FilingView; isMain: boolean }) {
  const { t } = useTranslation();
  const [initial, setInitial] = useState<CebExport | null>(null);
  const request = { call: "ceb-export", filing: view.subject, particulars: null } as const;
  const opening = useCallMutation<"ceb-export">(setInitial);
  const saving = useCallMutation<"ceb-export">((reply) => (reply.problems.length ? setInitial : saveMessages)(reply));
  if (initial)
    return (
      <div className="sr-ceb-particulars">
        <ParticularsForm view={view} initial={initial} />
      </div>
    );
  return (
    <>
      <Action
        leftSection={<IconDownload size={14} />}
        place="files"
        isMain={isMain}
        loading={saving.isPending}
        onClick={() => saving.mutate(request)}
        data-testid="ceb-save"
      >
        {t("customs.ceb")}
      </Action>
      <Action onClick={() => opening.mutate(request)} place="more" data-testid="ceb-open">
        {t("declaration.ceb-edit")}
      </Action>
      <span role="status" className="sr-soft" data-testid="ceb-saved">
        {saving.data && t("customs.ceb-made", { count: saving.data.files.length })}
      </span>
      <ErrorBanner error={saving.error ?? opening.error} />
    </>
  );
}

/** With `isMain`, the usual file of the regime has the page's main button. */
export function CustomsFileActions({
  view,
  isMain,
  amendable,
}: {
  view: FilingView;
  isMain: boolean;
  amendable: boolean;
}) {
  const { t } = useTranslation();
  const { regime } = view.declaration;
  const redraft = () => navigate(["customs", "declare"], { shipment: view.shipment, side: "cn" });
  if (!regime.startsWith("cn")) return <DataSetFiles subject={view.subject} isMain={isMain} />;
  return (
    <>
      <FormFiles subject={view.subject} isMain={isMain && regime === "cn0110"} />
      {regime !== "cn0110" && <CebMessages view={view} isMain={isMain} />}
      {amendable && (
        <Action place="more" onClick={redraft} data-testid="redraft">
          {t("declaration.redraft")}
        </Action>
      )}
    </>
  );
}

/** Who submits the files, and what they still lack. */
export function CustomsFiles({ view }: { view: FilingView }) {
  const { t } = useTranslation();
  const isToEu = !view.declaration.regime.startsWith("cn");
  const hint = view.status === "declared" && <Hint data-testid="not-submitted">{t("customs.not-submitted")}</Hint>;
  if (!isToEu) return hint;
  return (
    <Section title={t("customs.files")} id="customs-files">
      {hint}
      <DataSets subject={view.subject} />
    </Section>
  );
}
