// The page of status feeds: the watched folder, the endpoints, and what last came of each.

import { Stack, Switch, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FeedEndpoint, FeedRun, FeedsPage as Feeds } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { canPickFolder, pickFolder } from "../../../api/host";
import { Action } from "../../../components/ActionBar";
import {
  ButtonRow,
  Hint,
  Link,
  PageFrame,
  PageHead,
  QuietButton,
  SecondaryButton,
  Section,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { ResetDamaged } from "../../../shared/backup/ResetDamaged";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { EndpointDialog } from "./EndpointDialog";

const REFRESH_MS = 5000;

function Outcome({ run, asked }: { run: FeedRun; asked?: number }) {
  const { t, f } = useLocale();
  const isEmpty = run.failed !== null && run.new + run.repeats + run.problems === 0;
  const counts = t("feeds.counts", { new: run.new, repeats: run.repeats, problems: run.problems });
  const result = asked === 0 ? t("feeds.nothing-asked") : joinParts(!!asked && t("feeds.asked", { n: asked }), counts);
  return (
    <div data-testid="feed-outcome">
      <span className="sr-soft">{joinParts(f.time(run.at), !isEmpty && result)}</span>{" "}
      {run.problems > 0 && <Link href={routeUrl(["status"])}>{t("feeds.review")}</Link>}
      {run.failed && <Warning>{errorMessage(t, run.failed)}</Warning>}
    </div>
  );
}

function FeedReadings({ page }: { page: Feeds }) {
  const { t, f } = useLocale();
  const mutation = useRefreshingMutation<"feed-confirmed-only">();
  return (
    <Stack gap="xs" mt="sm">
      <Switch
        label={t("import.review.confirmed-only")}
        description={t("import.review.confirmed-only-why")}
        checked={!!page.confirmed_only}
        onChange={(event) => mutation.mutate({ call: "feed-confirmed-only", enabled: event.currentTarget.checked })}
        data-testid="feed-confirmed-only"
      />
      <ErrorBanner error={mutation.error} />
      {!!page.new_readings && (
        <Link href={routeUrl(["import", "readings"], { new: "1" })}>
          {t("import.review.check-new", { n: f.number(page.new_readings) })}
        </Link>
      )}
    </Stack>
  );
}

function FolderSection({ page, onChosen }: { page: Feeds; onChosen(): void }) {
  const { t } = useLocale();
  const mutation = useRefreshingMutation<"feed-folder">();
  const [typed, setTyped] = useState<string | null>(null);
  const choose = (folder: string | null) => {
    const onSuccess = () => {
      setTyped(null);
      if (folder) onChosen();
    };
    mutation.mutate({ call: "feed-folder", folder }, { onSuccess });
  };
  const folder = typed ?? page.folder ?? "";
  return (
    <Section title={t("feeds.folder")} id="feed-folder">
      <Hint>{t("feeds.folder-why")}</Hint>
      <SubmitForm onSubmit={() => choose(folder)}>
        <TextInput
          my={8}
          label={t("feeds.path")}
          value={folder}
          onChange={(event) => setTyped(event.currentTarget.value)}
          data-testid="feed-path"
        />
        <ButtonRow>
          {canPickFolder() && (
            <SecondaryButton size="sm" onClick={() => pickFolder().then((picked) => picked && choose(picked))}>
              {t("feeds.choose")}
            </SecondaryButton>
          )}
          {folder !== page.folder && (
            <SecondaryButton size="sm" type="submit" loading={mutation.isPending} data-testid="feed-watch">
              {t("feeds.watch")}
            </SecondaryButton>
          )}
          {page.folder && <QuietButton onClick={() => choose(null)}>{t("feeds.unwatch")}</QuietButton>}
        </ButtonRow>
      </SubmitForm>
      <ErrorBanner error={mutation.error ?? page.folder_failed} />
      <Stack gap="xs" mt="sm">
        {page.folder && !page.folder_failed && page.files.length === 0 && <Hint>{t("feeds.no-files")}</Hint>}
        {page.files.map(({ name, run, questions }) => (
          <div key={name}>
            <strong>{name}</strong>
            <Outcome run={run} />
            {!!questions && (
              <Link href={routeUrl(["import"], { watched: name })}>
                {t("import.answers.open-file", { n: questions })}
              </Link>
            )}
          </div>
        ))}
      </Stack>
    </Section>
  );
}

function EndpointsSection({ page: { endpoints, presets }, onSaved }: { page: Feeds; onSaved(): void }) {
  const { t } = useLocale();
  const [edited, setEdited] = useState<FeedEndpoint | "new" | null>(null);
  return (
    <Section title={t("feeds.endpoints")} id="feed-endpoints">
      <Hint>{t("feeds.endpoints-why")}</Hint>
      <Stack gap="xs" my="sm">
        {endpoints.map((endpoint) => (
          <div key={endpoint.setting.name} style={{ overflowWrap: "anywhere" }}>
            <strong>{endpoint.setting.name}</strong> <span className="sr-soft">{endpoint.setting.url}</span>{" "}
            <QuietButton onClick={() => setEdited(endpoint)}>{t("feeds.edit")}</QuietButton>
            {endpoint.last ? (
              <Outcome run={endpoint.last} asked={endpoint.asked || (endpoint.waiting ? undefined : 0)} />
            ) : (
              <Hint>{t("feeds.not-polled")}</Hint>
            )}
            {endpoint.not_found > 0 && <Hint>{t("feeds.not-found", { n: endpoint.not_found })}</Hint>}
            {endpoint.waiting > 0 && <Hint>{t("feeds.waiting", { n: endpoint.waiting })}</Hint>}
          </div>
        ))}
      </Stack>
      <SecondaryButton size="sm" onClick={() => setEdited("new")} data-testid="feed-add">
        {t("feeds.add")}
      </SecondaryButton>
      {edited && (
        <EndpointDialog
          saved={edited === "new" ? null : edited}
          names={endpoints.map((endpoint) => endpoint.setting.name)}
          presets={presets}
          onClose={() => setEdited(null)}
          onSaved={onSaved}
        />
      )}
    </Section>
  );
}

export function FeedsPage() {
  const { t } = useLocale();
  const { data: page, error } = useCall({ call: "feeds" }, { pollMs: REFRESH_MS });
  const checking = useRefreshingMutation<"feeds-check">();
  const check = () => checking.mutate({ call: "feeds-check" });
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("feeds.title")}>
        {page && (page.folder !== null || page.endpoints.length > 0) && (
          <Action isMain loading={checking.isPending} onClick={check} data-testid="feeds-check">
            {t("feeds.check")}
          </Action>
        )}
      </PageHead>
      <Hint>{t("feeds.why")}</Hint>
      <ErrorBanner error={error ?? checking.error} />
      <ResetDamaged error={error} settings="feeds" />
      {page && <FolderSection page={page} onChosen={check} />}
      {page && <EndpointsSection page={page} onSaved={check} />}
      {page && <FeedReadings page={page} />}
    </PageFrame>
  );
}
