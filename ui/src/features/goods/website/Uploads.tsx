// The uploads to connected storage: how far they are, what they wait for, and why they fail.

import { Button, Progress } from "@mantine/core";
import { useState } from "react";
import type { WebsiteStatus } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Link, Paragraph, SecondaryButton, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { LostRecalls } from "./LostRecalls";

function OtherUploader({ signingKey }: { signingKey: string | null }) {
  const { t } = useLocale();
  const name = useCall({ call: "keys" }).data?.keys.find(({ key }) => key === signingKey)?.label;
  return <Hint>{name ? t("website.ui.uploader-named", { name }) : t("website.ui.uploader-other")}</Hint>;
}

function Failure({ website }: { website: WebsiteStatus }) {
  const { t } = useLocale();
  const [isAsking, setAsking] = useState(false);
  const sync = useRefreshingMutation<"website-sync">();
  const overwrite = () => {
    setAsking(false);
    sync.mutate({ call: "website-sync", overwrite: true });
  };
  return (
    <>
      <ErrorBanner error={sync.error ?? website.error} />
      {website.error_subject && <Link href={subjectUrl(website.error_subject)}>{t("website.ui.open-failed")}</Link>}
      {website.is_uploader && (
        <WhenUnlocked>
          <ButtonRow>
            <SecondaryButton loading={sync.isPending} onClick={() => sync.mutate({ call: "website-sync" })}>
              {t("common.again")}
            </SecondaryButton>
            {website.error?.code === "website.other-ledger" && (
              <SecondaryButton onClick={() => setAsking(true)}>{t("website.ui.overwrite")}</SecondaryButton>
            )}
          </ButtonRow>
        </WhenUnlocked>
      )}
      <Dialog opened={isAsking} onClose={() => setAsking(false)} title={t("website.ui.overwrite")}>
        <div className="sr-stack">
          <Warning>{t("website.ui.overwrite-why")}</Warning>
          <Button onClick={overwrite}>{t("website.ui.overwrite")}</Button>
        </div>
      </Dialog>
    </>
  );
}

/** Why pages that wait may not be on their way. */
export function UploadObstacles({ website }: { website: WebsiteStatus }) {
  const { t } = useLocale();
  const { locked } = useSession();
  return (
    <>
      {!website.is_uploader && <OtherUploader signingKey={website.uploader_key} />}
      {website.is_uploader && locked && <Warning>{t("home.entries.website-locked")}</Warning>}
      {website.error && <Failure website={website} />}
    </>
  );
}

export function Uploads({ website }: { website: WebsiteStatus }) {
  const { t, f } = useLocale();
  const { online, waiting, recalls_waiting: recalls, files_left: files, searching, kept } = website;
  return (
    <div className="sr-stack" data-testid="website-uploads">
      <Paragraph role="status">
        <strong>
          {joinParts(
            f.pair(t("website.ui.online"), f.number(online)),
            waiting > 0 ? f.pair(t("website.ui.waiting"), f.number(waiting)) : t("website.ui.nothing-waits"),
            searching !== undefined && f.pair(t("website.ui.searching"), f.number(searching)),
            files > 0 && f.pair(t("website.ui.files-left"), f.number(files)),
          )}
        </strong>
      </Paragraph>
      {waiting > 0 && <Progress value={(online / (online + waiting)) * 100} aria-label={t("website.ui.online")} />}
      {recalls > 0 && <Warning>{t("home.entries.website-recall", { count: recalls })}</Warning>}
      {kept !== undefined && <LostRecalls />}
      <UploadObstacles website={website} />
    </div>
  );
}
