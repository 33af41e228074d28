// The page of a recall, with its holders' progress and its papers, or of a supplier's notice that is to be passed on.

import { Menu } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { RecallHolding, RecallPage, RecallPaper, Review } from "../../api/generated";
import { useCall, useCallMutation } from "../../api/hooks";
import { Action, ActionBar } from "../../components/ActionBar";
import { Banner, Hint, PageFrame, PageHead, Paragraph, SecondaryButton, Section } from "../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../shared/errors/CallStatus";
import { saveFile } from "../../shared/files/saving";
import { openPrefilled } from "../../shared/form/open";
import { joinParts, useLocale } from "../../shared/format/format";
import { WhenUnlocked } from "../../shared/session/Unlock";
import { ReviewScreen } from "../../shared/signing/ReviewScreen";
import { ChineseNames } from "../goods/labels/ChineseNames";
import { Deliveries } from "../membership/parties/connections/Deliveries";
import { isPartner, SendToPartner } from "../membership/parties/connections/SendToPartner";
import { LANGUAGES } from "../trade/papers/PdfMenu";
import { Consumers } from "./Consumers";
import { EndDialog, ProgressDialog } from "./Dialogs";
import { AffectedLots, Holders } from "./Holdings";
import { RecallStatusChip } from "./List";
import { NoticeBlock } from "./NoticeBlock";
import { addressees } from "./PossibleHolders";
import { OutdatedPassports, PagesWithRecall } from "./PublishedPages";
import { RECALL_KIND, RecallReviewScreen, SpreadsheetButton, TermsFacts } from "./Review";
import { SavedOnSigning } from "./SavedOnSigning";
import { type IncludeLots, isUncertainLot } from "./UncertainLots";

function MenuButton(props: {
  label: string;
  id: string;
  size?: string;
  isMain?: boolean;
  items: Array<[string, string, () => void]>;
}) {
  return (
    <Action
      place="files"
      size={props.size}
      isMain={props.isMain}
      data-testid={props.id}
      items={props.items.map(([key, label, run]) => (
        <Menu.Item key={key} onClick={run} data-testid={`${props.id}-${key}`}>
          {label}
        </Menu.Item>
      ))}
    >
      {props.label}
    </Action>
  );
}

function usePapers(id: string) {
  const { t } = useLocale();
  const made = useCallMutation<"recall-paper">((file) => saveFile(file.name, file.content));
  const save = (paper: RecallPaper, more: { customer?: string; language?: string } = {}) =>
    made.mutate({ call: "recall-paper", id, paper, ...more });
  /** The entries of a menu that saves a paper in one of the languages. */
  const inLanguages = (paper: RecallPaper, customer?: string) =>
    LANGUAGES.map((language): [string, string, () => void] => [
      language,
      t(`languages.own.${language}`),
      () => save(paper, { customer, language }),
    ]);
  return { made, save, inLanguages };
}

/** Lots that the head of the page names. */
const MAX_NAMED_LOTS = 3;

interface FrameProps {
  page: RecallPage;
  buttons: ReactNode;
  status: ReactNode;
  actions?(holder: RecallHolding): ReactNode;
  onInclude?: IncludeLots;
}

function Frame({ page: { summary, holdings, closing }, buttons, status, actions, onInclude }: FrameProps) {
  const { t, f } = useLocale();
  const { supplier } = summary;
  const name = f.local(supplier?.name);
  const faulty = holdings.lots.filter((lot) => lot.tier === 0);
  const goods = [...new Set(faulty.map((lot) => `${f.local(lot.goods.name)} ${lot.goods.number}`))];
  const named = goods.length > MAX_NAMED_LOTS ? [...goods.slice(0, MAX_NAMED_LOTS), "…"] : goods;
  const subtitle = joinParts(named.join(", "), supplier && t("recall.from-supplier", { name }), f.day(summary.since));
  const withFile = (one: RecallHolding) => (
    <>
      {actions?.(one)}
      {isPartner(one.id) && !one.is_shop && !one.has_app && one.lines.length > 0 && (
        <SendToPartner kind="recall" about={summary.id} partner={one.id} />
      )}
    </>
  );
  return (
    <PageFrame layout="wide" data-testid="recall-page">
      <PageHead
        title={`${t("recall.title")} ${summary.number}`}
        subtitle={subtitle}
        status={<RecallStatusChip status={summary.status} />}
      />
      <ActionBar>
        {buttons}
        {actions && supplier?.partner && <SendToPartner kind="answer" about={summary.id} partner={supplier.partner} />}
      </ActionBar>
      <div className="sr-recall-status">
        {status}
        <Deliveries about={summary.id} />
        {supplier?.as_of && <Hint>{t("partner-file.from", { name, time: f.time(supplier.as_of) })}</Hint>}
        {supplier?.unlocated && (
          <Banner tone="late" title={t("partner-file.unlocated")}>
            {supplier.unlocated.join(", ")}
          </Banner>
        )}
        {supplier?.status === "withdrawn" && <Banner tone="late" title={t("recall.supplier-withdrew", { name })} />}
        {closing && <Paragraph>{f.pair(f.day(closing.at), closing.note)}</Paragraph>}
      </div>
      <Section title={t("recall.holders")}>
        <Holders
          holdings={holdings}
          actions={actions && withFile}
          recall={onInclude && summary.id}
          onInclude={onInclude}
        />
      </Section>
      <AffectedLots holdings={holdings} />
      <Section title={t("recall.why")}>
        <TermsFacts terms={summary.terms} />
      </Section>
    </PageFrame>
  );
}

function Notice({ page }: { page: RecallPage }) {
  const { t, f } = useLocale();
  const { scope, summary } = page;
  const templates = useCall({ call: "recall-templates" });
  const review = useCallMutation<"recall-review">();
  if (review.data) return <RecallReviewScreen prepared={review.data} draft={null} onBack={review.reset} />;
  // Our customers are to turn to us, and need not learn who supplies us.
  const terms = { ...summary.terms, contact: templates.data?.[0]?.terms.contact ?? "" };
  const passOn: IncludeLots = (lots) =>
    review.mutate({
      call: "recall-review",
      scope: { ...scope, subjects: [...scope.subjects, ...lots] },
      terms,
      notice: summary.id,
    });
  const reword = () => openPrefilled(RECALL_KIND, { ...terms, about: scope.subjects, notice: summary.id });
  const isPending = summary.status === "received";
  const buttons = (
    <>
      {isPending && (
        <WhenUnlocked>
          <Action isMain onClick={() => passOn([])} loading={review.isPending} data-testid="recall-pass-on">
            {t("recall.pass-on")}
          </Action>
          <Action onClick={reword}>{t("recall.reword")}</Action>
        </WhenUnlocked>
      )}
      {scope.subjects.length > 0 && <SpreadsheetButton scope={scope} />}
    </>
  );
  const status = isPending && (
    <>
      <ErrorBanner error={review.error} />
      <Banner tone="refused" title={f.local(terms.reason)}>
        {t("recall.pass-on-why")}
      </Banner>
      <NoticeBlock page={page} />
    </>
  );
  return <Frame {...{ page, buttons, status }} onInclude={isPending ? passOn : undefined} />;
}

/** Holders are told first. While they are at work and after the end, the report is what is asked for. */
function nextStep({ summary, holdings }: RecallPage): "letters" | "mailing" | "close" | "report" {
  if (summary.status !== "open") return "report";
  const customers = addressees(holdings);
  const awaited = customers.filter((one) => one.answer === "awaited");
  if (awaited.length > 0) return awaited.every((one) => one.is_shop) ? "mailing" : "letters";
  return customers.length > 0 && customers.every((one) => one.answer === "done") ? "close" : "report";
}

function RecallButtons(props: {
  page: RecallPage;
  papers: ReturnType<typeof usePapers>;
  onEnd(withdrawn: boolean): void;
}) {
  const { t } = useLocale();
  const { page, papers, onEnd } = props;
  const { status } = page.summary;
  const next = nextStep(page);
  const count = addressees(page.holdings).filter((one) => !one.is_shop).length;

  return (
    <>
      {next === "close" && (
        <WhenUnlocked>
          <Action isMain onClick={() => onEnd(false)} data-testid="recall-close">
            {t("recall.close")}
          </Action>
        </WhenUnlocked>
      )}
      {count > 0 && status === "open" && (
        <Action
          isMain={next === "letters"}
          onClick={() => papers.save("letters")}
          loading={papers.made.isPending}
          data-testid="recall-letters"
        >
          {t("recall.letters", { count })}
        </Action>
      )}
      <SpreadsheetButton scope={page.scope} id={page.summary.id} />
      {status !== "withdrawn" && (
        <MenuButton label={t("recall.notice")} id="recall-notice" items={papers.inLanguages("notice")} />
      )}
      <MenuButton
        label={t("recall.report")}
        id="recall-report"
        isMain={next === "report"}
        items={papers.inLanguages("report")}
      />
      {status !== "withdrawn" && (
        <WhenUnlocked>
          {status === "open" && next !== "close" && (
            <Action place="more" onClick={() => onEnd(false)} data-testid="recall-end-close">
              {t("recall.close")}
            </Action>
          )}
          <Action place="more" onClick={() => onEnd(true)} data-testid="recall-end-withdraw">
            {t("recall.withdraw")}
          </Action>
        </WhenUnlocked>
      )}
    </>
  );
}

function OwnRecall({ page, onReview }: { page: RecallPage; onReview(review: Review, withdrawn: boolean): void }) {
  const { t } = useLocale();
  const { id, status: stage } = page.summary;
  const { own } = page.holdings;
  const customers = addressees(page.holdings);
  const papers = usePapers(id);
  const { made, inLanguages } = papers;
  const [chosen, setHolder] = useState<RecallHolding | null>(null);
  const holder = [own, ...customers].find((current) => current.id === chosen?.id) ?? chosen;
  const [withdrawn, setWithdrawn] = useState<boolean | null>(null);
  const extension = useCallMutation<"recall-extend">();
  const [included, setIncluded] = useState<string[]>([]);
  // Signing closes the gaps, and so leaves the review.
  if (extension.data && page.holdings.gaps.some((gap) => isUncertainLot(gap) && included.includes(gap.subject)))
    return <RecallReviewScreen prepared={extension.data} draft={null} onBack={extension.reset} />;
  const include: IncludeLots = (subjects) => {
    setIncluded(subjects);
    extension.mutate({ call: "recall-extend", id, subjects });
  };
  const isWithdrawn = stage === "withdrawn";
  const buttons = <RecallButtons page={page} papers={papers} onEnd={setWithdrawn} />;
  const actions = (one: RecallHolding) =>
    !isWithdrawn && (
      <>
        <WhenUnlocked>
          <SecondaryButton onClick={() => setHolder(one)} data-testid="recall-progress">
            {t("recall.progress")}
          </SecondaryButton>
        </WhenUnlocked>
        {one !== own && !one.is_shop && (
          <MenuButton
            label={t("recall.letter")}
            id="recall-letter"
            size="compact-sm"
            items={inLanguages("letters", one.id)}
          />
        )}
      </>
    );
  const status = (
    <>
      <SavedOnSigning id={id} />
      <OutdatedPassports />
      {stage === "open" && <PagesWithRecall id={id} />}
      {!isWithdrawn && <Consumers id={id} isMain={nextStep(page) === "mailing"} />}
      {stage === "open" && (
        <ChineseNames goods={[own, ...customers].flatMap((one) => one.amounts.map(({ name }) => name))} />
      )}
      <ErrorBanner error={made.error ?? extension.error} />
      {holder && <ProgressDialog {...{ id, holder }} isOwn={holder.id === own.id} onClose={() => setHolder(null)} />}
      {withdrawn !== null && (
        <EndDialog
          {...{ id, withdrawn }}
          onReview={(one) => onReview(one, withdrawn)}
          onClose={() => setWithdrawn(null)}
        />
      )}
    </>
  );
  return <Frame {...{ page, buttons, status, actions }} onInclude={isWithdrawn ? undefined : include} />;
}

function EndReview(props: { page: RecallPage; review: Review; withdrawn: boolean; onBack(): void }) {
  const { t } = useLocale();
  const { id, number } = props.page.summary;
  const key = props.withdrawn ? "recall.withdraw" : "recall.close";
  const signed = props.review.records.at(-1)?.private?.fields.recall_case as Pick<RecallPage, "closing"> | undefined;
  const summary = (
    <article className="sr-card">
      <h2>{joinParts(t(key), number)}</h2>
      <Paragraph>{signed?.closing?.note}</Paragraph>
      <Hint>{t(`${key}-why`)}</Hint>
    </article>
  );
  const kind = "supply-chain.recall-ended";
  return <ReviewScreen {...props} {...{ summary, kind }} names={{}} draft={null} after={["recall", id]} />;
}

export function RecallCasePage({ id }: { id: string }) {
  const query = useCall({ call: "recall-case", id });
  const [ending, setEnding] = useState<{ review: Review; withdrawn: boolean; from: string } | null>(null);
  const page = query.data;
  if (!page) return <QueryStatus query={query} />;
  const { status, supplier } = page.summary;
  // Signing changes the status, and so leaves the review.
  if (ending?.from === status) return <EndReview {...ending} page={page} onBack={() => setEnding(null)} />;
  if (supplier && !page.closing && status !== "open") return <Notice page={page} />;
  return <OwnRecall page={page} onReview={(review, withdrawn) => setEnding({ review, withdrawn, from: status })} />;
}
