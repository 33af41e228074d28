// Explains the rejected records of a consumer's return as one entry, and discards them together.

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { asUserError } from "../../../api/errors";
import type { RejectedRecordLine } from "../../../api/generated";
import { call } from "../../../api/host";
import { Banner, ButtonRow, Link, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { bodyOf } from "../../../shared/records/payload";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";

const returnOf = (line: RejectedRecordLine) => line.private?.parcel_return as { records?: string[] } | undefined;

function RejectedReturn({ note, lines }: { note: RejectedRecordLine; lines: RejectedRecordLine[] }) {
  const { t } = useLocale();
  const client = useQueryClient();
  const parts = lines.filter(({ id }) => returnOf(note)?.records?.includes(id));
  const discard = useMutation({
    mutationFn: async () => {
      for (const { id } of [...parts, note]) await call({ call: "aside-done", pages: FIRST_PAGES, id });
    },
    onSettled: () => client.invalidateQueries(),
  });
  return (
    <Banner tone="late" title={t("after-sale.rejected")}>
      {t("after-sale.rejected-why")}{" "}
      <Link href={subjectUrl(String(bodyOf(note.payload).about))}>{t("after-sale.rejected-order")}</Link>
      <ErrorBanner error={discard.error ? asUserError(discard.error) : null} />
      <ButtonRow>
        <SecondaryButton loading={discard.isPending} onClick={() => discard.mutate()}>
          {t("after-sale.rejected-discard")}
        </SecondaryButton>
      </ButtonRow>
    </Banner>
  );
}

export function RejectedReturns({ lines }: { lines: RejectedRecordLine[] }) {
  const notes = lines.filter((line) => returnOf(line) && line.why.code !== "node.too-late");
  return notes.map((note) => <RejectedReturn key={note.id} note={note} lines={lines} />);
}
