// The customs rule pack and the duty rates in use: their dates, and the page on which the user replaces them.

import { Button, FileButton } from "@mantine/core";
import type { ReactNode } from "react";
import type { CustomsRules, CustomsRulesPart } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  Link,
  PageFrame,
  PageHead,
  Paragraph,
  QuietButton,
  SecondaryButton,
  Section,
  Subline,
  Warning,
} from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";

export const RULES_PATH = ["customs", "rules"];

function useDates({ custom, edition, rates }: CustomsRules) {
  const { t, f } = useLocale();
  return {
    pack: t(custom ? "filings.rules.own" : "filings.rules.built-in", { day: f.day(edition) }),
    rates: rates ? t("filings.rules.rates-of", { day: f.day(rates.loaded) }) : t("filings.rules.no-rates"),
  };
}

function Dates({ rules, withRates }: { rules: CustomsRules; withRates?: boolean }) {
  const { t, f } = useLocale();
  const dates = useDates(rules);
  return (
    <Subline data-testid="rules-date">
      {f.text([dates.pack, Boolean(withRates) && dates.rates])}{" "}
      <Link href={routeUrl(RULES_PATH)}>{t("filings.rules.update")}</Link>
    </Subline>
  );
}

/** The date of the rules behind a finding or a total. */
export function RulesDate({ withRates }: { withRates?: boolean }) {
  const { data } = useCall({ call: "customs-rules" });
  return data ? <Dates rules={data} withRates={withRates} /> : null;
}

function Part({ part, isOwn, children }: { part: CustomsRulesPart; isOwn: boolean; children: ReactNode }) {
  const { t, f } = useLocale();
  const change = useRefreshingMutation<"customs-rules-change">();
  const save = useCallMutation<"customs-rules-file">((file) => saveFile(file.name, file.content));
  const use = (file: string | null) => change.mutate({ call: "customs-rules-change", part, file });
  const load = t(`filings.rules.${part}.import`);
  return (
    <Section title={t(`filings.rules.${part}.title`)} id={`rules-${part}`}>
      <div className="sr-stack">
        {children}
        <Hint>{t(`filings.rules.${part}.why`)}</Hint>
        <ErrorBanner error={change.error ?? save.error} />
        <ButtonRow>
          <FileButton
            // A new input takes the same file again after it was corrected.
            key={change.submittedAt}
            onChange={async (file) => file && use(await base64Of(file))}
            inputProps={{ "aria-label": load, "data-testid": `rules-${part}-file` } as object}
          >
            {(button) => (
              <Button variant="default" size="sm" loading={change.isPending} {...button}>
                {load}
              </Button>
            )}
          </FileButton>
          <SecondaryButton
            size="sm"
            onClick={() => save.mutate({ call: "customs-rules-file", part, language: f.language })}
          >
            {t(part === "rates" && !isOwn ? "filings.rules.template" : "filings.rules.export")}
          </SecondaryButton>
          {isOwn && (
            <QuietButton size="sm" onClick={() => use(null)} data-testid={`rules-${part}-reset`}>
              {t(`filings.rules.${part}.reset`)}
            </QuietButton>
          )}
        </ButtonRow>
      </div>
    </Section>
  );
}

function Parts({ rules }: { rules: CustomsRules }) {
  const { t, f } = useLocale();
  const dates = useDates(rules);
  const { rates } = rules;
  return (
    <>
      <Part part="rates" isOwn={rates !== null}>
        <Paragraph role="status">
          {f.text([dates.rates, rates !== null && t("filings.rules.rows", { n: f.number(rates.count) })])}
        </Paragraph>
        {rates && rates.specific > 0 && <Warning>{t("filings.rules.specific", { n: rates.specific })}</Warning>}
      </Part>
      <Part part="pack" isOwn={rules.custom}>
        <Paragraph role="status">{dates.pack}</Paragraph>
        {rules.edition < rules.bundled && <Warning>{t("filings.rules.older", { day: f.day(rules.bundled) })}</Warning>}
      </Part>
    </>
  );
}

export function RulesPage() {
  const { t } = useLocale();
  const query = useCall({ call: "customs-rules" });
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("filings.rules.title")} subtitle={t("filings.rules.lead")} />
      <QueryStatus query={query} />
      {query.data && <Parts rules={query.data} />}
    </PageFrame>
  );
}
