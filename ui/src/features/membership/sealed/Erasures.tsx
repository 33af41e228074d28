// The erasures page: each erasure with the companies that have returned a receipt and those that have not.

import type { CopyHolder, ErasureLine } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Hint, Note, PageFrame, PageHead, PlainList, Section, Warning } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { CopyTextButton } from "../../../shared/inputs/controls";

/** Milliseconds between looks for new receipts. */
const POLL_MS = 3_000;

function HolderLine({ holder }: { holder: CopyHolder }) {
  const { t, f } = useLocale();
  return (
    <li data-testid={holder.receipts.length ? "holder-erased" : "holder-awaited"}>
      <strong>{f.local(holder.name)}</strong>
      {holder.receipts.length === 0 && <Warning>{t("erasure.awaited")}</Warning>}
      {holder.receipts.map(({ time, retained }, n) => (
        <Hint key={n}>
          {t(retained ? "erasure.receipt-retained" : "erasure.receipt", { time: f.zoned(time), retained })}
        </Hint>
      ))}
    </li>
  );
}

function Erasure({ line }: { line: ErasureLine }) {
  const { t, f } = useLocale();
  const title =
    line.row.type === "order"
      ? t("after-sale.erasure-title", { number: line.row.number })
      : t(line.contact ? "erasure.of-contact" : "erasure.of-partner", { name: f.local(line.row.name) });
  const signed = line.holders.flatMap((holder) => holder.receipts.map((receipt) => receipt.signed));
  const copy = signed.length > 0 && (
    <CopyTextButton
      size="compact-sm"
      variant="default"
      text={JSON.stringify(signed)}
      label={t("erasure.copy-receipts")}
    />
  );
  return (
    <Section title={joinParts(title, f.zoned(line.time))} actions={copy}>
      {line.holders.length === 0 && <Hint>{t("erasure.asked-by", { name: f.local(line.by) })}</Hint>}
      <PlainList>
        {line.holders.map((holder) => (
          <HolderLine key={holder.party} holder={holder} />
        ))}
      </PlainList>
    </Section>
  );
}

export function ErasuresPage() {
  const { t } = useLocale();
  const erasures = useCall({ call: "erasures" }, { pollMs: POLL_MS });
  return (
    <PageFrame layout="narrow" data-testid="erasures-page">
      <PageHead title={t("erasure.title")} subtitle={t("erasure.lead")} />
      {!erasures.data && <QueryStatus query={erasures} />}
      {erasures.data?.length === 0 && <EmptyState>{t("erasure.none")}</EmptyState>}
      {erasures.data?.map((line) => (
        <Erasure key={line.id} line={line} />
      ))}
      <Note>{t("erasure.unknowable")}</Note>
    </PageFrame>
  );
}
