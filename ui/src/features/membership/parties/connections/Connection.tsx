// The connection with one partner: its stage, and the next step.

import { Button, Checkbox } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../../api/errors";
import type { PartnerConnection } from "../../../../api/generated";
import { useRefreshingMutation } from "../../../../api/hooks";
import { Banner, ButtonRow, Facts, Hint, Paragraph, SecondaryButton, Section } from "../../../../components/Blocks";
import { ErrorBanner, QueryError } from "../../../../shared/errors/CallStatus";
import { useLocale } from "../../../../shared/format/format";
import { CopyTextButton, Dialog } from "../../../../shared/inputs/controls";
import { useSession } from "../../../../shared/session/session";
import { useConnections } from "./useConnections";
import "./connections.css";

/** Asks whether to go on although the sender contradicts the files that we have taken before. */
export function Conflict(props: { conflict: unknown; accepted: boolean; onChange(accepted: boolean): void }) {
  const { t } = useLocale();
  if (!props.conflict) return null;
  return (
    <Banner tone="refused" title={errorMessage(t, props.conflict)} id="connection-conflict" isInline>
      <Checkbox
        label={t("connections.replace")}
        checked={props.accepted}
        onChange={() => props.onChange(!props.accepted)}
      />
    </Banner>
  );
}

function Status({ connection }: { connection: PartnerConnection }) {
  const { t, f } = useLocale();
  const { stage, link, code, heard, waiting } = connection;
  const values = {
    name: f.local(connection.name),
    by: f.local(connection.accepted_by),
    until: f.time(connection.until),
  };
  return (
    <>
      <Paragraph role="status">{t(`connections.status.${stage}`, values)}</Paragraph>
      {link && (
        <code className="sr-partner-link" data-testid="connection-link">
          {link}
        </code>
      )}
      {(stage === "to-confirm" || stage === "accepted") && (
        <strong className="sr-mono sr-partner-code" data-testid="connection-code">
          {code}
        </strong>
      )}
      {stage === "connected" && (
        <Facts
          items={[
            [t("connections.heard"), heard ? f.ago(heard) : t("network.never")],
            [t("connections.waiting"), waiting > 0 && f.number(waiting)],
          ]}
        />
      )}
      <ErrorBanner error={connection.problem} />
    </>
  );
}

function Steps({ connection: { partner, stage, link, code, conflict } }: { connection: PartnerConnection }) {
  const { t } = useLocale();
  const [replace, setReplace] = useState(false);
  const [asking, setAsking] = useState(false);
  const step = useRefreshingMutation<"partner-confirm" | "partner-sync" | "partner-disconnect">();
  const isRunning = (call: string) => step.isPending && step.variables.call === call;
  const confirm = () =>
    step.mutate({ call: "partner-confirm", partner, code: code ?? undefined, replace: replace || undefined });
  const disconnect = () => {
    setAsking(false);
    step.mutate({ call: "partner-disconnect", partner });
  };
  return (
    <>
      <Conflict conflict={conflict} accepted={replace} onChange={setReplace} />
      <ButtonRow>
        {link && <CopyTextButton size="sm" text={link} label={t("connections.copy-link")} />}
        {stage === "to-confirm" && (
          <Button
            size="sm"
            disabled={conflict !== null && !replace}
            loading={isRunning("partner-confirm")}
            onClick={confirm}
            data-testid="connection-confirm"
          >
            {t("connections.confirm")}
          </Button>
        )}
        {["invited", "accepted", "connected"].includes(stage) && (
          <SecondaryButton
            size="sm"
            loading={isRunning("partner-sync")}
            onClick={() => step.mutate({ call: "partner-sync", partner })}
          >
            {t("connections.sync")}
          </SecondaryButton>
        )}
        <SecondaryButton
          size="sm"
          loading={isRunning("partner-disconnect")}
          onClick={stage === "connected" ? () => setAsking(true) : disconnect}
          data-testid="connection-end"
        >
          {t(`connections.end.${stage}`)}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={step.error} />
      <Dialog opened={asking} onClose={() => setAsking(false)} title={t("connections.end.connected")}>
        <Paragraph>{t("connections.disconnect-why")}</Paragraph>
        <Button mt={12} onClick={disconnect} data-testid="connection-disconnect">
          {t("connections.end.connected")}
        </Button>
      </Dialog>
    </>
  );
}

export function ConnectionSection({ partner }: { partner: string }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const all = useConnections();
  const connection = all.data?.connections.find((one) => one.partner === partner);
  if (!connection) return <QueryError query={all} />;
  return (
    <Section title={t("connections.one")} id="connection">
      <div className="sr-stack">
        <Status connection={connection} />
        {!all.data?.is_main && <Hint>{t("connections.main-only")}</Hint>}
        {all.data?.is_main && !locked && <Steps key={`${partner} ${connection.code}`} connection={connection} />}
      </div>
    </Section>
  );
}
