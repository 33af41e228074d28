// The page that accepts a partner's link.

import { Button, Textarea } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useCall, useRefreshingMutation } from "../../../../api/hooks";
import { ButtonRow, Hint, PageFrame, PageHead, Paragraph, Section, Warning } from "../../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../../shared/errors/CallStatus";
import { useLocale } from "../../../../shared/format/format";
import { revealUnpicked } from "../../../../shared/inputs/SearchSelect";
import { replaceRoute } from "../../../../shared/navigation/route";
import { LockedForm, WhenUnlocked } from "../../../../shared/session/Unlock";
import { Conflict } from "./Connection";
import { PartnerSelect } from "./SendToPartner";
import { useConnections } from "./useConnections";

const TYPING_PAUSE_MS = 300;

function Invitation({ link }: { link: string }) {
  const { t, f } = useLocale();
  const [partner, setPartner] = useState<string>();
  const [replace, setReplace] = useState(false);
  // The partner's page shows the code to compare.
  const accept = useRefreshingMutation<"partner-accept">((made) => replaceRoute(["subject", made.partner]));
  const query = useCall({ call: "partner-link-preview", link, partner }, { keepPrevious: true, fresh: true });
  const preview = query.data;
  const choose = (next: string | null) => {
    setPartner(next ?? undefined);
    setReplace(false);
  };
  const choice = (
    <PartnerSelect
      label={t("connections.which")}
      placeholder={t("partner-file.new-partner")}
      value={partner ?? preview?.partner ?? null}
      onChange={choose}
    />
  );
  if (!preview || query.isError) {
    return (
      <>
        {partner && choice}
        <QueryStatus query={query} lines={2} />
      </>
    );
  }
  const name = f.local(preview.inviter);
  const submit = () =>
    !revealUnpicked() && accept.mutate({ call: "partner-accept", link, partner, replace: replace || undefined });
  return (
    <Section title={t("connections.invites", { name })} id="link-preview">
      <div className="sr-stack">
        {preview.invited && <Hint>{t("partner-file.for", { name: f.local(preview.invited) })}</Hint>}
        {choice}
        <Paragraph>{t("connections.will-go")}</Paragraph>
        <Warning>{t("connections.own-contact", { name })}</Warning>
        <Conflict conflict={preview.conflict} accepted={replace} onChange={setReplace} />
        <ErrorBanner error={accept.error} />
        <ButtonRow>
          <Button
            disabled={query.isPlaceholderData || (preview.conflict !== null && !replace)}
            loading={accept.isPending}
            onClick={submit}
            data-testid="link-accept"
          >
            {t("connections.accept")}
          </Button>
        </ButtonRow>
      </div>
    </Section>
  );
}

export function AcceptPage({ given = "" }: { given?: string }) {
  const { t } = useLocale();
  const [text, setText] = useState(given);
  const [link] = useDebouncedValue(text.trim(), TYPING_PAUSE_MS);
  const isColleague = useConnections().data?.is_main === false;
  return (
    <PageFrame layout="narrow" data-testid="connect-page">
      <PageHead title={t("connections.connect")} subtitle={t("connections.connect-lead")} />
      {isColleague ? (
        <Paragraph>{t("connections.main-only")}</Paragraph>
      ) : (
        <WhenUnlocked fallback={<LockedForm />}>
          <div className="sr-stack">
            <Textarea
              label={t("joining.input.link")}
              rows={3}
              spellCheck={false}
              value={text}
              onChange={(event) => setText(event.currentTarget.value)}
              data-testid="field-link"
            />
            {link && <Invitation key={link} link={link} />}
          </div>
        </WhenUnlocked>
      )}
    </PageFrame>
  );
}
