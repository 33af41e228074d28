// The router: maps the URL hash to a page.

import { Button } from "@mantine/core";
import { Suspense, useLayoutEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Detail, Settings } from "../api/generated";
import { useCall, useHasLoaded } from "../api/hooks";
import { EmptyState, PageFrame, PageHead } from "../components/Blocks";
import { focusPage } from "../components/focus";
import { PagePlaceholder, QueryStatus } from "../shared/errors/CallStatus";
import { ErrorBoundary } from "../shared/errors/ErrorBoundary";
import type { StoredDraft } from "../shared/form/draft";
import { lazyComponent } from "../shared/navigation/feature";
import { HelpTopic } from "../shared/navigation/help";
import { navigate, type Route, useRoute } from "../shared/navigation/route";
import { FormsContext } from "../shared/records/RecordBody";
import { LockedForm, WhenUnlocked } from "../shared/session/Unlock";
import { SubjectLoader } from "../shared/subject/SubjectLoader";
import { correctionForm } from "./corrections";
import { DETAIL_VIEWS, FORMS, PAGES } from "./features";
import { pageOfForm } from "./help/topics";

const FormPage = lazyComponent(async () => (await import("../shared/form/FormPage")).FormPage);
const CorrectPage = lazyComponent(async () => (await import("../shared/correction/CorrectPage")).CorrectPage);
const CorrectionFrame = lazyComponent(
  async () => (await import("../shared/correction/CorrectionFrame")).CorrectionFrame,
);

function NotFoundPage() {
  const { t } = useTranslation();
  return (
    <div className="sr-page">
      <PageHead title={t("common.no-page")} />
      <Button onClick={() => navigate([])}>{t("nav.home")}</Button>
    </div>
  );
}

function SubjectDetail({ detail }: { detail: Detail }) {
  const DetailComponent = DETAIL_VIEWS[detail.view.type];
  return <DetailComponent detail={detail} full />;
}

function SubjectPage(props: { id: string }) {
  return <SubjectLoader subject={props.id}>{(detail) => <SubjectDetail detail={detail} />}</SubjectLoader>;
}

function DraftPage({ id }: { id: string }) {
  const { t } = useTranslation();
  const drafts = useCall({ call: "drafts" });
  // The draft changes while the user types; the form starts from its value when the page was opened.
  const opened = useRef<{ id: string; kind: string; form: unknown } | null>(null);
  // A cached draft may lack what was typed last.
  const hasLoaded = useHasLoaded(drafts);
  if (!drafts.isSuccess || !hasLoaded) return <QueryStatus query={drafts} />;
  if (opened.current?.id !== id) opened.current = drafts.data.find((d) => d.id === id) ?? null;
  const draft = opened.current;
  const form = FORMS.find((f) => f.kind === draft?.kind);
  if (!draft || !form)
    return (
      <EmptyState action={<Button onClick={() => navigate([])}>{t("nav.home")}</Button>}>
        {t("forms.no-draft")}
      </EmptyState>
    );
  const corrects = (draft.form as StoredDraft | null)?.corrects;
  const page = <FormPage key={draft.id} form={form} about={null} draft={draft.id} savedDraft={draft.form} />;
  return (
    <>
      <HelpTopic page={pageOfForm(form.kind)} />
      {corrects ? (
        <CorrectionFrame key={draft.id} {...corrects} replaces>
          {page}
        </CorrectionFrame>
      ) : (
        page
      )}
    </>
  );
}

function FormRoute({ query, kind }: { kind: string; query: URLSearchParams }) {
  // Restore a draft that is in the URL on mount, as after a reload or back navigation.
  const [opened] = useState(query.get("draft"));
  const form = FORMS.find((f) => f.kind === kind);
  if (!form) return <NotFoundPage />;
  if (opened) return <DraftPage id={opened} />;
  const record = query.get("corrects") ?? query.get("amends");
  const page = (
    <FormPage
      form={form}
      about={query.get("about")}
      draft={null}
      savedDraft={null}
      prefill={query.get("said")}
      privatePrefill={query.get("confided")}
      resubmits={query.get("again")}
      back={query.get("back")}
    />
  );
  return record ? (
    <CorrectionFrame record={record} replaces={query.has("corrects")}>
      {page}
    </CorrectionFrame>
  ) : (
    page
  );
}

/** A React key that changes when another form is opened, but not when the open form is assigned its draft id. */
function useFormKey(form: string, draft: string | null): number {
  const seen = useRef({ form, draft, key: 0 });
  const was = seen.current;
  const other = was.form !== form || (was.draft !== null && was.draft !== draft);
  if (other || was.draft !== draft) seen.current = { form, draft, key: was.key + (other ? 1 : 0) };
  return seen.current.key;
}

interface PagesProps {
  settings: Settings;
  onSettings(settings: Settings): void;
}

export function Pages(props: PagesProps) {
  return (
    <FormsContext.Provider value={FORMS}>
      <CurrentPage {...props} />
    </FormsContext.Provider>
  );
}

/**
 * Resets scroll position and keyboard focus on navigation, whether the page scrolls inside the frame or, in a small
 * window, with it.
 */
function useScrollReset(address: string): void {
  useLayoutEffect(() => {
    if (address === undefined) return;
    focusPage();
    document.getElementById("page")?.scrollTo?.(0, 0);
    document.documentElement.scrollTop = 0;
  }, [address]);
}

function CurrentPage(props: PagesProps) {
  const { parts, query } = useRoute();
  const address = parts.join("/");
  const formKey = useFormKey(`${address} ${query.get("about")} ${query.get("corrects")}`, query.get("draft"));
  useScrollReset(address);
  const parameters = [...query].filter(([name]) => name !== "draft").join();
  return (
    <ErrorBoundary resetKey={`${formKey} ${parameters}`} frame={(message) => <div className="sr-page">{message}</div>}>
      <Suspense key={parts[0]} fallback={<PagePlaceholder />}>
        <RouteSwitch {...props} parts={parts} query={query} formKey={formKey} />
      </Suspense>
    </ErrorBoundary>
  );
}

function RouteSwitch(props: PagesProps & Route & { formKey: number }) {
  const { query, formKey } = props;
  const [page = "", id = ""] = props.parts;
  switch (page) {
    case "form":
      return (
        <PageFrame layout="narrow">
          <WhenUnlocked fallback={<LockedForm />}>
            <FormRoute key={formKey} kind={id} query={query} />
          </WhenUnlocked>
        </PageFrame>
      );
    case "draft":
      return (
        <PageFrame layout="narrow">
          <WhenUnlocked fallback={<LockedForm />}>
            <DraftPage id={id} />
          </WhenUnlocked>
        </PageFrame>
      );
    case "correct":
      return (
        <PageFrame layout="narrow">
          <WhenUnlocked fallback={<LockedForm />}>
            <CorrectPage key={id} record={id} query={query} formOf={correctionForm} />
          </WhenUnlocked>
        </PageFrame>
      );
    case "subject":
      return (
        <PageFrame layout="wide">
          <SubjectPage key={id} id={id} />
        </PageFrame>
      );
    default: {
      const render = PAGES.get(`${page}/${id}`) ?? PAGES.get(page);
      return render ? render({ ...props, id }) : <NotFoundPage />;
    }
  }
}
