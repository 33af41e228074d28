// The consumer's page on an order: its return requests, link, preview and what it lacks.

import { CopyButton } from "@mantine/core";
import { lazy, Suspense, useState } from "react";
import type { ParcelPageStatus } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Hint, Paragraph, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { PageStatus } from "../../goods/website/PageStatus";
import type { ParcelExtension } from "../extensions";
import { Gaps } from "./Gaps";
import { SiteButton } from "./Site";

const Acknowledgement = lazy(() => import("./Acknowledgement"));
const Preview = lazy(() => import("./Preview"));

function Requests({ order, status }: { order: string; status: ParcelPageStatus }) {
  const { t, f } = useLocale();
  const { mutate, error, isPending } = useRefreshingMutation<"parcel-request-set">();
  const { requests, titles, is_request_open: isOpen } = status;
  return (
    <Banner
      tone={isOpen ? "late" : "agreed"}
      title={t(isOpen ? "parcel-page.request-open" : "parcel-page.request-closed")}
      id="parcel-request"
    >
      {[...requests].reverse().map(({ at, reason, lines }, age) => (
        <Paragraph key={at}>
          {joinParts(
            f.stamp(at),
            t(`values.reason.${reason}`),
            ...lines.map(([index, quantity]) => `${f.number(quantity)} × ${titles[index] ?? "?"}`),
            age > 0 && t("parcel-page.request-earlier"),
          )}
        </Paragraph>
      ))}
      {isOpen && <Hint>{t("parcel-page.request-why")}</Hint>}
      <Suspense>{isOpen && <Acknowledgement order={order} requests={requests} />}</Suspense>
      <ErrorBanner error={error} />
      <ButtonRow>
        <SecondaryButton
          loading={isPending}
          onClick={() => mutate({ call: "parcel-request-set", order, is_open: !isOpen })}
        >
          {t(isOpen ? "parcel-page.request-close" : "parcel-page.request-reopen")}
        </SecondaryButton>
      </ButtonRow>
    </Banner>
  );
}

export function OrderSection({ order }: { order: string }) {
  const { t } = useLocale();
  const { data: status, error } = useCall({ call: "parcel-page", order });
  const [isPreviewed, setPreviewed] = useState(false);
  if (!status) return <ErrorBanner error={error} />;
  const { url } = status;
  return (
    <Section title={t("parcel-page.title")} id="parcel-page">
      <div className="sr-stack">
        {status.requests.length > 0 && <Requests order={order} status={status} />}
        {url ? <Hint>{url}</Hint> : <Warning>{t("parcel-page.no-address")}</Warning>}
        {url && <PageStatus subjects={[order]} mayBeAbsent />}
        <ButtonRow>
          <SecondaryButton onClick={() => setPreviewed(true)} data-testid="parcel-page-open">
            {t("parcel-page.preview")}
          </SecondaryButton>
          {url && (
            <CopyButton value={url}>
              {({ copied, copy }) => (
                <SecondaryButton onClick={copy}>
                  {t(copied ? "parcel-page.copied" : "parcel-page.copy")}
                </SecondaryButton>
              )}
            </CopyButton>
          )}
          <SiteButton isLinked={false} />
        </ButtonRow>
        <Gaps gaps={status.gaps} />
      </div>
      <Dialog opened={isPreviewed} onClose={() => setPreviewed(false)} title={t("parcel-page.title")} size="md">
        <Suspense>
          <Preview order={order} />
        </Suspense>
      </Dialog>
    </Section>
  );
}

export const extension: ParcelExtension = { rank: 50, OrderSection, ListActions: SiteButton };
