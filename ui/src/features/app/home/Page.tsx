// The home page: one ranked list of tasks, with the firm's main figures beside it.

import { useState } from "react";
import type { GroupPage } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { PageHead } from "../../../components/Blocks";
import { NoticeArea } from "../../../components/NoticeArea";
import { KeyNotices } from "../../../shared/backup/KeyNotices";
import { LoadingSkeleton, QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { useLocale } from "../../../shared/format/format";
import { replaceRoute, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { LostRecalls } from "../../goods/website/LostRecalls";
import { ExposedFolderNotice } from "./ExposedFolder";
import { Figures } from "./Figures";
import { SynchronisedFolderNotice } from "./SynchronisedFolder";
import { PAGE_ENTRIES, TaskList } from "./Tasks";
import { BackupNotice, ColleagueOffer, FirstSteps, LossesNotice, RecentWork, UsualTasks } from "./Work";
import "./home.css";

/** Entries of each group, until it is expanded. Few, so that one kind of task does not hide the others. */
const FIRST_ENTRIES = 5;

export function HomePage() {
  const { t, f } = useLocale();
  const session = useSession();
  // In the URL, so that going back from an entry returns to its page.
  const { query } = useRoute();
  const key = query.get("group");
  const expanded = key ? { key, offset: Number(query.get("offset")) || 0, limit: PAGE_ENTRIES } : undefined;
  const [isPaged, setPaged] = useState(false);
  const expand = (page: GroupPage | undefined) => {
    setPaged(true);
    replaceRoute([], { group: page?.key, offset: page && String(page.offset) });
  };
  const home = useCall({ call: "home", limit: FIRST_ENTRIES, expanded, by_subject: true }, { keepPrevious: true });
  const backlog = home.data?.now.find((entry) => entry.code === "indexing")?.values.total;
  // The lists of an earlier visit must not say that nothing is to be done.
  const isOutdated = home.isFetching && !home.isFetchedAfterMount && !isPaged;
  return (
    <div className="sr-page">
      <PageHead title={t("home.title")} subtitle={f.local(session.party_view?.profile.name)}>
        {!session.locked && <UsualTasks />}
        {!session.locked && <ImportButton id="home-import" />}
      </PageHead>
      <QueryStatus query={home} />
      <NoticeArea>
        <LostRecalls />
        <LossesNotice />
        <KeyNotices />
        <SynchronisedFolderNotice />
        <ExposedFolderNotice />
        <BackupNotice />
      </NoticeArea>
      <div className="sr-home">
        <div className="sr-home-main">
          {home.data && <FirstSteps />}
          {home.data && isOutdated && <LoadingSkeleton lines={4} />}
          {backlog && (
            <p role="status" data-testid="home-indexing">
              {t("home.entries.indexing", { total: f.number(Number(backlog)) })}
            </p>
          )}
          {home.data && !isOutdated && !backlog && <TaskList home={home.data} expanded={expanded} onExpand={expand} />}
          <RecentWork />
        </div>
        {home.data && !backlog && <Figures />}
      </div>
      <ColleagueOffer />
    </div>
  );
}
