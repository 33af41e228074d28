// Lists the series of a lot, each with its labels and its withdrawal.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { SeriesLine } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Paragraph,
  PlainList,
  QuietButton,
  SecondaryButton,
  Section,
  Soft,
  SubmitForm,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { Dialog } from "../../../shared/controls";
import { useLocale } from "../../../shared/format";
import { useSession } from "../../../shared/session";
import { LabelsDialog } from "./Dialog";

function WithdrawDialog({ subject, line, onClose }: { subject: string; line: SeriesLine; onClose(): void }) {
  const { t, f } = useLocale();
  const [reason, setReason] = useState("");
  const withdraw = useRefreshingMutation<"serials-withdraw">();
  const submit = () =>
    withdraw.mutate({ call: "serials-withdraw", subject, series: line.record ?? "", reason }, { onSuccess: onClose });
  const title = t("serials.withdraw-these", { total: f.number(line.count) });
  return (
    <Dialog opened onClose={onClose} title={title}>
      <SubmitForm className="sr-stack" onSubmit={submit}>
        <Paragraph>{t("serials.withdraw-why")}</Paragraph>
        <TextInput
          label={t("serials.reason")}
          required
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          data-autofocus
          data-testid="series-reason"
        />
        <ErrorBanner error={withdraw.error} />
        <ButtonRow>
          <Button type="submit" color="red" loading={withdraw.isPending} data-testid="series-withdraw-sure">
            {title}
          </Button>
        </ButtonRow>
      </SubmitForm>
    </Dialog>
  );
}

export function SeriesSection({ subject, owner }: { subject: string; owner: string }) {
  const { t, f } = useLocale();
  const { locked, party } = useSession();
  const [printing, setPrinting] = useState<string | null>(null);
  const [withdrawing, setWithdrawing] = useState<SeriesLine | null>(null);
  const page = useCall({ call: "serials", subject }, { enabled: subject.startsWith("lot:") }).data;
  if (!page?.series.length) return null;
  const canSign = !locked && party === owner;
  return (
    <Section title={t("fields.series")} id="series">
      <PlainList>
        {page.series.map((line) => (
          <li key={line.record} className="sr-series">
            <span>
              {line.last ? `${line.first} – ${line.last}` : t("serials.list")}{" "}
              <Soft>· {t("serials.total", { total: f.number(line.count) })}</Soft>
            </span>
            {canSign && (
              <SecondaryButton onClick={() => setPrinting(line.record)} data-testid="series-labels">
                {t("labels.title")}
              </SecondaryButton>
            )}
            {canSign && line.can_withdraw && (
              <QuietButton size="compact-sm" onClick={() => setWithdrawing(line)} data-testid="series-withdraw">
                {t("serials.withdraw")}
              </QuietButton>
            )}
          </li>
        ))}
      </PlainList>
      {printing && <LabelsDialog subject={subject} series={printing} onClose={() => setPrinting(null)} />}
      {withdrawing && <WithdrawDialog subject={subject} line={withdrawing} onClose={() => setWithdrawing(null)} />}
    </Section>
  );
}
