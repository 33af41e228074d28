// The verdict on a file that one firm has made for another. Its trust rests on the confirmed sender, not on a network.

import { Button } from "@mantine/core";
import { useEffect } from "react";
import { errorMessage } from "../../../api/errors";
import { useCallMutation } from "../../../api/hooks";
import { Banner, Paragraph, PlainList } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { clearImport, useImportState } from "../../../shared/files/importStore";
import { useFirm } from "../../../shared/form/partySearch";
import { joinParts, useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";

/** `content` is evidence that has passed every check, in base64. */
export function PartnerFileVerdict({ name, content }: { name: string; content: string }) {
  const { t, f } = useLocale();
  const [, setImport] = useImportState();
  const { mutate, data: report, error } = useCallMutation<"partner-file-preview">();
  useEffect(() => mutate({ call: "partner-file-preview", file: content }), [mutate, content]);
  // The sender chooses the name in its file, so a confirmed one is shown under ours.
  const partner = useFirm(report?.partner ?? null);
  if (error) {
    return (
      <Banner tone="late" id="verify-partner-file" title={t("check.partner-file.unread")}>
        <ErrorBanner error={error} />
      </Banner>
    );
  }
  if (!report) return <LoadingSkeleton lines={2} label={t("check.working", { name })} />;
  const isConfirmed = report.pinned && !report.conflict;
  const values = {
    name: f.local(isConfirmed ? partner?.name : undefined) || f.local(report.sender),
    time: f.time(report.as_of),
    code: report.code,
  };
  const title = t(isConfirmed ? "check.partner-file.confirmed" : "check.partner-file.unconfirmed", values);
  const hasRecall = report.entries.some(({ kind }) => kind === "recall");
  const openImport = () => {
    clearImport();
    setImport({ file: { name, content } });
    navigate(["import"]);
  };
  return (
    <Banner tone={isConfirmed && !hasRecall ? "agreed" : "late"} id="verify-partner-file" title={title}>
      {report.conflict && <Paragraph>{errorMessage(t, report.conflict)}</Paragraph>}
      <PlainList>
        {report.entries.map(({ kind, number, total, outcome }, n) => (
          <li key={n}>
            {joinParts(
              `${t(`partner-file.kind.${kind}`)} ${number}`,
              total && f.money(total),
              t(`partner-file.outcome.${outcome}`),
            )}
          </li>
        ))}
      </PlainList>
      <Button size="xs" mt="xs" onClick={openImport}>
        {t("search.import")}
      </Button>
    </Banner>
  );
}
