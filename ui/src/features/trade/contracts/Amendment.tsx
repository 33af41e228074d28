// Shows a contract's amendments, and the form fields that offer and answer one.

import { Checkbox, Radio } from "@mantine/core";
import type { ReactNode } from "react";
import type { AmendmentOffered, ContractView, JsonValue, ThirdParty } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { Facts, Link, Section, Soft } from "../../../components/Blocks";
import type { CustomField, CustomFieldProps, FormLayoutProps } from "../../../shared/form/spec";
import { nameOf, useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { type Body, viewOf } from "../../../shared/records/payload";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { contractViewOf } from "./Choice";
import { ClauseTextList } from "./ClauseText";

const OFFER_KIND = "contracts.amendment-offered";

export function ThirdPartyName({ third, names }: { third: ThirdParty; names: SubjectNames }) {
  const { t } = useLocale();
  return (
    <>
      <SubjectLink id={third.party} names={names} />
      <Soft> · {t("disputes.days-to-decide", { days: third.days })}</Soft>
    </>
  );
}

const useContract = (body: Body) => viewOf(useSubject(String(body.contract)).data, "contract");

function EndedClauses({ value, body }: { value: JsonValue; body: Body }) {
  const { f } = useLocale();
  const clauses = useContract(body)?.clauses;
  return <>{f.list((value as number[]).map((at) => `${at + 1}. ${f.local(clauses?.[at]?.title)}`))}</>;
}

export function AddedClauses({ value, body }: { value: JsonValue; body: Body }) {
  const order = useContract(body)?.order;
  return order ? <ClauseTextList value={value} body={{ order }} /> : null;
}

/** An amendment repeats the general terms. Given the `present` ones, those that stay are left out. */
function AmendmentTerms(props: { terms: AmendmentOffered; present?: ContractView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { terms, present, names } = props;
  const { ended, clauses, third_party: third } = terms;
  const body = { contract: terms.contract };
  const ifChanged = (term: "dispute_days" | "law" | "forum" | "third_party", text: ReactNode) =>
    present && JSON.stringify(present[term]) === JSON.stringify(terms[term]) ? null : text;
  const thirdParty = third ? <ThirdPartyName third={third} names={names} /> : t("disputes.no-third-party");
  return (
    <Facts
      items={[
        [t(`fields.${OFFER_KIND}.ended`), ended && <EndedClauses key="e" value={ended} body={body} />],
        [
          t(`fields.${OFFER_KIND}.clauses`),
          clauses && <AddedClauses key="c" value={clauses as JsonValue} body={body} />,
        ],
        [t("contracts.dispute"), ifChanged("dispute_days", t("orders.days", { count: terms.dispute_days }))],
        [t("fields.law"), ifChanged("law", f.country(terms.law))],
        [t("fields.forum"), ifChanged("forum", terms.forum)],
        [t(third ? `disputes.role.${third.role}` : "fields.third_party"), ifChanged("third_party", thirdParty)],
      ]}
    />
  );
}

/** The amendment on offer, if any. */
export function OfferedAmendment({ view, names }: { view: ContractView; names: SubjectNames }) {
  const { t, f } = useLocale();
  if (!view.amendment) return null;
  const name = nameOf(view.amendment.by, names, f.language);
  return (
    <Section title={t("disputes.amendment-offered", { name })} id="amendment">
      <AmendmentTerms terms={view.amendment.terms} present={view} names={names} />
    </Section>
  );
}

/** The amendments in force. The page's facts and clauses include them. */
export function AmendmentList({ view }: { view: ContractView }) {
  const { t, f } = useLocale();
  if (!view.amendments) return null;
  return (
    <Section title={t("disputes.amendments")} id="amendments">
      <ol className="sr-plain">
        {view.amendments.map(({ record, at }, n) => (
          <li key={record}>
            <Link href={recordUrl(record)}>{t("disputes.amendment-of", { number: n + 1, day: f.day(at) })}</Link>
          </li>
        ))}
      </ol>
    </Section>
  );
}

export function AnswerLayout({ from, children }: FormLayoutProps) {
  const view = contractViewOf(from);
  return (
    <>
      {view && <OfferedAmendment view={view} names={from.detail?.names ?? {}} />}
      {children}
    </>
  );
}

function EndedInput(props: CustomFieldProps) {
  const { f } = useLocale();
  const clauses = contractViewOf(props)?.clauses ?? [];
  return (
    <Checkbox.Group label={props.label} value={(props.value ?? []) as string[]} onChange={props.set}>
      <div className="sr-stack sr-clause-choice">
        {clauses.map(
          ({ ended, title, text }, at) =>
            !ended && (
              <Checkbox
                key={at}
                value={String(at)}
                label={`${at + 1}. ${f.local(title)}`}
                description={f.local(text)}
                data-testid={`end-${at}`}
              />
            ),
        )}
      </div>
    </Checkbox.Group>
  );
}

export const endedField: CustomField = {
  Input: EndedInput,
  parse(value) {
    const ended = ((value ?? []) as string[]).map(Number).sort((a, b) => a - b);
    return ended.length ? { value: ended } : {};
  },
  fill: (value) => (value as number[]).map(String),
  Display: EndedClauses,
};

function AnswerInput(props: CustomFieldProps) {
  const { t } = useLocale();
  return (
    <Radio.Group value={String(props.value)} onChange={props.set} aria-label={props.label}>
      <div className="sr-stack sr-clause-choice">
        {["accept", "decline"].map((answer) => (
          <Radio
            key={answer}
            value={answer}
            label={t(`actions.contracts.amendment-answered.${answer}`)}
            data-testid={`choice-${answer}`}
          />
        ))}
      </div>
    </Radio.Group>
  );
}

/** Chooses whether to agree. The form then repeats the offer in `agreed`. */
export const answerField: CustomField = {
  Input: AnswerInput,
  parse: () => ({}),
  fill: () => "accept",
  Display: ({ value }) => <AmendmentTerms terms={value as unknown as AmendmentOffered} names={{}} />,
};
