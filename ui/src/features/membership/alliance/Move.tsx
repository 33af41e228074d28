// Moves a company from its own ledger into an alliance: the invitation, the preview, and the progress.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { MoveObstacle, MovePreview, MoveStatus } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import {
  Banner,
  Facts,
  FormFoot,
  Link,
  PageFrame,
  PageHead,
  Paragraph,
  PlainList,
  Section,
} from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { LinkForm } from "./LinkForm";

const POLL_INTERVAL_MS = 1000;

function Obstacles({ obstacles }: { obstacles: MoveObstacle[] }) {
  const { t } = useLocale();
  return (
    <Banner tone="refused" title={t("move.obstacles")} id="move-obstacles">
      <PlainList>
        {obstacles.map(({ record, name, why }) => (
          <li key={record ?? why.code}>
            {record && <Link href={recordUrl(record)}>{name}</Link>} {errorMessage(t, why)}
          </li>
        ))}
      </PlainList>
    </Banner>
  );
}

function Archived({ deals }: { deals: number }) {
  const { t } = useLocale();
  return (
    <Banner tone="signed" title={t("move.archived", { deals })} id="move-archived">
      <Paragraph>{t("move.archive")}</Paragraph>
    </Banner>
  );
}

function Done({ status }: { status: MoveStatus }) {
  const { t } = useLocale();
  const [isAsked, setAsked] = useState(false);
  const bring = useRefreshingMutation<"move-bring-all">();
  return (
    <>
      <Banner tone="agreed" title={t("move.stage.done", { network: status.network })} id="move-done">
        <Paragraph>{t("move.new-backup")}</Paragraph>
      </Banner>
      {status.archived > 0 && (
        <>
          <Archived deals={status.archived} />
          {isAsked && <Banner tone="late" title={t("move.bring-warning")} />}
          <ErrorBanner error={bring.error} />
          <FormFoot>
            <Button
              variant={isAsked ? "filled" : "default"}
              loading={status.bringing}
              onClick={() => (isAsked ? bring.mutate({ call: "move-bring-all" }) : setAsked(true))}
            >
              {t("move.bring-all")}
            </Button>
          </FormFoot>
        </>
      )}
    </>
  );
}

function Preview({ preview, invitation }: { preview: MovePreview; invitation: string }) {
  const { t } = useLocale();
  const [contact, setContact] = useState("");
  const start = useRefreshingMutation<"move-start">();
  if (preview.obstacles.length > 0) return <Obstacles obstacles={preview.obstacles} />;
  // Several systems have kinds of the same name.
  const counts = new Map<string, number>();
  for (const [kind, count] of Object.entries(preview.kinds)) {
    const name = t(`kinds.${kind}`);
    counts.set(name, (counts.get(name) ?? 0) + (count ?? 0));
  }
  return (
    <Section title={preview.network} id="move-preview">
      <p>{t("move.validators", { names: preview.validators.join(", ") })}</p>
      {preview.follows ? (
        <p>{t("move.stage.following", { network: preview.network })}</p>
      ) : (
        <>
          <p>{t("move.sees")}</p>
          <p>{t("move.hidden")}</p>
          {preview.archived > 0 && <Archived deals={preview.archived} />}
          {preview.clear_names > 0 && (
            <Banner tone="late" title={t("move.clear-names", { records: preview.clear_names })} />
          )}
          {preview.new_party && <Banner tone="late" title={t("move.new-party", { party: preview.new_party })} />}
          {preview.suspect > 0 && <Banner tone="late" title={t("move.suspect", { records: preview.suspect })} />}
          <Facts items={[...counts]} />
          <TextInput
            mt="md"
            label={t("move.contact")}
            value={contact}
            onChange={(event) => setContact(event.currentTarget.value)}
          />
        </>
      )}
      <ErrorBanner error={start.error} />
      <FormFoot>
        <Button
          loading={start.isPending}
          onClick={() => start.mutate({ call: "move-start", invitation, contact })}
          data-testid="move-start"
        >
          {t("move.start")}
        </Button>
      </FormFoot>
    </Section>
  );
}

function Invitation() {
  const { t } = useLocale();
  const preview = useCallMutation<"move-preview">();
  const read = async (file: Blob) => preview.mutate({ call: "move-preview", invitation: await base64Of(file) });
  return (
    <>
      <FileDrop
        id="move-drop"
        title={t("first.drop")}
        button={t("first.choose")}
        accept=".json,application/json"
        onFile={read}
      />
      <LinkForm label={t("first.join-text")} isPending={preview.isPending} onRead={(link) => read(new Blob([link]))} />
      {preview.isPending && <p role="status">{t("move.checking")}</p>}
      <ErrorBanner error={preview.error} />
      {preview.isSuccess && <Preview preview={preview.data} invitation={preview.variables.invitation} />}
    </>
  );
}

function Progress({ status }: { status: MoveStatus }) {
  const { t } = useLocale();
  const cancel = useRefreshingMutation<"move-cancel">();
  const { stage, network, copied, total, code, obstacle } = status;
  const title = t(`move.stage.${stage}`, { network, copied, total });
  if (stage === "done") return <Done status={status} />;
  return (
    <>
      <Banner tone="signed" title={title} id="move-progress">
        {code && <Paragraph>{t("move.code", { code })}</Paragraph>}
      </Banner>
      {obstacle && <Obstacles obstacles={[obstacle]} />}
      <ErrorBanner error={cancel.error} />
      <FormFoot>
        <Button variant="default" onClick={() => cancel.mutate({ call: "move-cancel" })}>
          {t("move.cancel")}
        </Button>
      </FormFoot>
    </>
  );
}

export function MovePage() {
  const { t } = useLocale();
  const status = useCall({ call: "move-status" }, { pollMs: POLL_INTERVAL_MS });
  return (
    <PageFrame layout="wide" data-testid="move-page">
      <PageHead title={t("move.title")} />
      <p className="sr-soft sr-migrate-lead">{t("move.lead")}</p>
      <QueryStatus query={status} />
      <WhenUnlocked>
        {status.data && (status.data.stage === "none" ? <Invitation /> : <Progress status={status.data} />)}
      </WhenUnlocked>
    </PageFrame>
  );
}
