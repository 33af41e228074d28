// The passport section of our products, lots and items: edit it, save it as a file, publish it, and see if it is current.

import { Checkbox, Menu } from "@mantine/core";
import { useState } from "react";
import type { PassportShipment, PassportStatus, PassportWitness, PublishedPassport } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { SectionMenu } from "../../../components/ActionBar";
import { ButtonRow, Hint, Link, Paragraph, SecondaryButton, Section, Soft, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles, useIsSaved } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { isMailAddress } from "../../../verify/passport/mail";
import { PageStatus, usePages } from "../website/PageStatus";
import { PublishPassport } from "../website/PublishPassport";
import { TranslationForm, UntranslatedTexts } from "../website/Translations";
import { useWebsite } from "../website/useWebsite";
import { PassportEditor } from "./PassportEditor";

function JourneyChoice({ lot, shipments }: { lot: string; shipments: PassportShipment[] }) {
  const { t, f } = useLocale();
  const choose = useRefreshingMutation<"passport-journey">();
  const shown = shipments.filter((one) => one.is_shown).map((one) => one.subject);
  return (
    <details data-testid="passport-journey">
      <summary>
        {t("passport.journey")} ({f.number(shown.length)}/{f.number(shipments.length)})
      </summary>
      <Checkbox.Group
        aria-label={t("passport.journey")}
        description={t("passport.journey-why")}
        value={shown}
        onChange={(chosen) => choose.mutate({ call: "passport-journey", lot, shipments: chosen })}
      >
        {shipments.map(({ subject, number, from, to }) => (
          <Checkbox
            key={subject}
            mt={6}
            value={subject}
            disabled={choose.isPending}
            label={`${number} · ${f.local(from)} → ${f.local(to)}`}
          />
        ))}
      </Checkbox.Group>
      <ErrorBanner error={choose.error} />
    </details>
  );
}

/** The consent is given on the firm's page, since it holds for all goods. */
function Witnesses({ witnesses }: { witnesses: PassportWitness[] }) {
  const { t, f } = useLocale();
  const shown = witnesses.filter((one) => one.is_shown).map((one) => f.local(one.name));
  const waiting = witnesses.filter((one) => !one.is_shown);
  return (
    <div data-testid="passport-witnesses">
      {shown.length > 0 && <Paragraph>{f.pair(t("passport.witnesses"), f.list(shown))}</Paragraph>}
      {waiting.map(({ firm, name }) => {
        const subject = "party" in firm ? `party:${firm.party}` : firm.partner;
        return (
          <Paragraph key={subject}>
            <Link href={subjectUrl(subject)}>{t("passport.witness-waits", { name: f.local(name) })}</Link>
          </Paragraph>
        );
      })}
    </div>
  );
}

/** `published` is what this computer has written for a manual upload. */
function Publication({ subject, published }: { subject: string; published: PublishedPassport | null }) {
  const { t, f } = useLocale();
  const state = usePages([subject]).data?.[0]?.state ?? "not-published";
  return (
    <>
      {published ? (
        <Paragraph>
          {published.url} <Soft>· {f.pair(t("passport.written"), f.stamp(published.time))}</Soft>
        </Paragraph>
      ) : (
        <Hint>{t("passport.why")}</Hint>
      )}
      {published?.outdated ? (
        <Warning role="status">{t(`passport.outdated.${published.outdated}`)}</Warning>
      ) : (
        state !== "not-published" && <PageStatus subjects={[subject]} />
      )}
    </>
  );
}

type DialogName = "edit" | "publish" | "translate" | null;

function Dialogs(props: { dialog: DialogName; subject: string; status: PassportStatus; close(): void }) {
  const { t } = useLocale();
  const { dialog, subject, status, close } = props;
  const { product } = status;
  return (
    <>
      <Dialog opened={dialog === "publish"} onClose={close} title={t("passport.publish-title")} size="lg">
        <PublishPassport subject={subject} />
        <HelpTopic page="origin" />
      </Dialog>
      <Dialog
        opened={dialog === "translate"}
        onClose={close}
        title={t("passport.translate")}
        size="lg"
        closeOnClickOutside={false}
      >
        <TranslationForm subject={subject} />
        <HelpTopic page="reference/passports" />
      </Dialog>
      <Dialog
        opened={dialog === "edit"}
        onClose={close}
        title={t("passport.edit-title")}
        size="xl"
        closeOnClickOutside={false}
      >
        {product && <PassportEditor product={product} status={status} close={close} />}
        <HelpTopic page="origin" />
      </Dialog>
    </>
  );
}

interface PassportProps {
  subject: string;
  owner: string;
}

export function PassportSection({ subject, owner }: PassportProps) {
  const { t } = useLocale();
  const { isConnected } = useWebsite();
  const isOurs = useSession().party === owner;
  const [dialog, setDialog] = useState<DialogName>(null);
  const status = useCall({ call: "passport", subject }, { enabled: isOurs }).data;
  const file = useCallMutation<"passport-file">((made) => saveFiles([made]));
  const isSaved = useIsSaved(file.data);
  if (!isOurs || !status) return null;
  const { product, shipments } = status;
  const published = isConnected ? null : status.published;
  const { maker, responsible } = status.content;
  const hasMail = status.is_saved && [maker.online, responsible.online].some(isMailAddress);
  const save = () => file.mutate({ call: "passport-file", subject, serial: null });
  const actions = (
    <ButtonRow>
      <SecondaryButton
        variant={published?.outdated ? "filled" : "default"}
        onClick={() => setDialog("publish")}
        data-testid="passport-publish-open"
      >
        {t(published ? "passport.update-open" : "passport.publish-open")}
      </SecondaryButton>
      <SectionMenu id="passport" loading={file.isPending}>
        <Menu.Item disabled={file.isPending} onClick={save} data-testid="passport-file">
          {t("passport.save-file")}
        </Menu.Item>
        {product && (
          <Menu.Item onClick={() => setDialog("edit")} data-testid="passport-edit">
            {t("passport.edit")}
          </Menu.Item>
        )}
        <Menu.Item onClick={() => setDialog("translate")} data-testid="passport-translate-open">
          {t("passport.translate")}
        </Menu.Item>
      </SectionMenu>
    </ButtonRow>
  );
  return (
    <Section title={t("passport.title")} id="passport" actions={<WhenUnlocked>{actions}</WhenUnlocked>}>
      <div className="sr-stack">
        <Publication subject={subject} published={published} />
        {product && !hasMail && <Hint>{t("passport.no-mail")}</Hint>}
        <WhenUnlocked>
          {subject.startsWith("lot:") && shipments.length > 0 && <JourneyChoice lot={subject} shipments={shipments} />}
        </WhenUnlocked>
        {status.witnesses && <Witnesses witnesses={status.witnesses} />}
        {isSaved && <Hint role="status">{t("passport.file-use")}</Hint>}
        {file.data && <UntranslatedTexts subject={subject} />}
        <ErrorBanner error={file.error} />
      </div>
      <Dialogs {...{ dialog, subject, status }} close={() => setDialog(null)} />
    </Section>
  );
}
