// Loads a subject's detail and passes it to its children, showing a placeholder or the error until then.
// Also provides the detail panel's expand and close buttons.

import { ActionIcon } from "@mantine/core";
import { IconArrowsMaximize, IconX } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Detail } from "../../api/generated";
import { useSubject } from "../../api/hooks";
import { EmptyState, IconButton } from "../../components/Blocks";
import { LoadingSkeleton, QueryStatus } from "../errors/CallStatus";
import { subjectUrl } from "../navigation/route";
import { useSession } from "../session/session";
import { useHasJustSigned } from "../signing/signing";
import { SubjectConflicts } from "./EditConflict";

export interface DetailProps {
  detail: Detail;
  /** Rendered as a full page rather than as a panel beside a list. */
  full: boolean;
}

export function SubjectLoader(props: { subject: string; children(detail: Detail): ReactNode }) {
  const { t } = useTranslation();
  const { shared } = useSession();
  const detail = useSubject(props.subject);
  // A form leaves the reply from before its saving in the cache.
  const mayBeOutdated = useHasJustSigned() && detail.isFetching;
  const [isAwaited, setAwaited] = useState(mayBeOutdated);
  if (isAwaited && !mayBeOutdated) setAwaited(false);
  if (isAwaited) return <LoadingSkeleton lines={8} />;
  // Validators do not say whether a subject that they withhold exists.
  if (shared && detail.error?.code === "unknown-subject") return <EmptyState>{t("grants.not-shared")}</EmptyState>;
  if (!detail.isSuccess) return <QueryStatus query={detail} lines={8} />;
  return (
    <>
      <SubjectConflicts subject={detail.data.row.subject} open />
      {props.children(detail.data)}
    </>
  );
}

/** A detail panel's buttons: open as a full page, and close. */
export function PanelControls(props: { subject: string; onClose(): void }) {
  const { t } = useTranslation();
  return (
    <div className="sr-corner">
      <ActionIcon
        component="a"
        href={subjectUrl(props.subject)}
        variant="subtle"
        color="gray"
        aria-label={t("common.full-page")}
        title={t("common.full-page")}
      >
        <IconArrowsMaximize size={16} />
      </ActionIcon>
      <IconButton onClick={props.onClose} aria-label={t("common.close")} title={t("common.close")}>
        <IconX size={16} />
      </IconButton>
    </div>
  );
}
