// Migrates products and lots from a company's solo ledger to an alliance: choose the folder, select the goods, see the
// result.

import { Button, Checkbox, PasswordInput, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { MigrationLine, MigrationPreview, MigrationResult } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import {
  Banner,
  EmptyState,
  FormFoot,
  PageFrame,
  PageHead,
  PlainList,
  Section,
  Subline,
  SubmitForm,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { NetworkTable } from "./NetworkTable";

/** Goods that are here already can be migrated again for their labels. */
const isReady = ({ state, labels }: MigrationLine) => state === "ready" || (state === "here" && labels !== undefined);

interface MigrationRowProps {
  line: MigrationLine;
  chosen: boolean;
  choose(chosen: boolean): void;
}

function MigrationRow({ line, chosen, choose }: MigrationRowProps) {
  const { t, f } = useLocale();
  const { row, along } = line;
  const ready = isReady(line);
  return (
    <tr data-testid={`bring-${row.number}`}>
      <td>
        <Checkbox
          checked={chosen && ready}
          disabled={!ready}
          aria-label={row.number}
          onChange={(e) => choose(e.currentTarget.checked)}
        />
      </td>
      <th scope="row">
        {row.number}
        <Subline>{f.local(row.name)}</Subline>
      </th>
      <td>{t(`bring.type.${row.type}`)}</td>
      <td className="sr-right">{ready && line.amount && f.quantity(line.amount)}</td>
      <td>
        {t(`bring.state.${line.state}`)}
        {line.labels && <Subline>{t(`bring.labels.${line.labels}`)}</Subline>}
        {along.length > 0 && <Subline>{t("bring.along", { numbers: along.join(", ") })}</Subline>}
      </td>
    </tr>
  );
}

function GoodsSelection({
  page,
  busy,
  onMigrate,
}: {
  page: MigrationPreview;
  busy: boolean;
  onMigrate(subjects: string[]): void;
}) {
  const { t } = useLocale();
  const ready = page.lines.filter(isReady).map((line) => line.row.subject);
  const [excluded, setExcluded] = useState<ReadonlySet<string>>(new Set());
  const chosen = ready.filter((subject) => !excluded.has(subject));
  const choose = (subjects: string[], include: boolean) => {
    const next = new Set(excluded);
    for (const subject of subjects) include ? next.delete(subject) : next.add(subject);
    setExcluded(next);
  };
  if (!page.lines.length) return <EmptyState>{t("bring.nothing")}</EmptyState>;
  return (
    <Section title={t("bring.goods", { name: page.network })} id="bring-goods">
      <NetworkTable>
        <thead>
          <tr>
            <th scope="col" className="sr-migrate-box">
              <Checkbox
                checked={ready.length > 0 && chosen.length === ready.length}
                indeterminate={chosen.length > 0 && chosen.length < ready.length}
                disabled={!ready.length}
                aria-label={t("bring.all")}
                onChange={(e) => choose(ready, e.currentTarget.checked)}
              />
            </th>
            <th scope="col">{t("bring.number")}</th>
            <th scope="col">{t("bring.what")}</th>
            <th scope="col" className="sr-right">
              {t("bring.amount")}
            </th>
            <th scope="col">{t("bring.stands")}</th>
          </tr>
        </thead>
        <tbody>
          {page.lines.map((line) => (
            <MigrationRow
              key={line.row.subject}
              line={line}
              chosen={!excluded.has(line.row.subject)}
              choose={(include) => choose([line.row.subject], include)}
            />
          ))}
        </tbody>
      </NetworkTable>
      <FormFoot>
        <Button loading={busy} disabled={!chosen.length} onClick={() => onMigrate(chosen)} data-testid="bring-do">
          {t("bring.do", { count: chosen.length })}
        </Button>
      </FormFoot>
    </Section>
  );
}

/** Reports how many records were signed and which goods the alliance's rules rejected. */
function MigrationSummary(props: { result: MigrationResult }) {
  const { t } = useLocale();
  const { records, refused } = props.result;
  return (
    <>
      <p className="sr-net-well" role="status" data-testid="brought">
        {t("bring.done", { count: records })}
      </p>
      {refused.length > 0 && (
        <Banner tone="refused" title={t("bring.refused")} id="bring-refused">
          <PlainList>
            {refused.map((one) => (
              <li key={one.number}>
                {one.number}: {errorMessage(t, one.why)}
              </li>
            ))}
          </PlainList>
        </Banner>
      )}
    </>
  );
}

function MigrationSteps() {
  const { t } = useLocale();
  const [folder, setFolder] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [page, setPage] = useState<MigrationPreview | null>(null);
  const preview = useCallMutation<"bring-look">(setPage);
  const migrate = useCallMutation<"bring">((done) => setPage(done.page));
  const submit = () => {
    migrate.reset();
    preview.mutate({ call: "bring-look", folder: folder.trim(), passphrase: passphrase || undefined });
  };
  const refused = preview.error?.field === "folder" ? errorMessage(t, preview.error) : null;
  return (
    <>
      <SubmitForm onSubmit={submit} className="sr-migrate-from" data-testid="bring-from">
        <TextInput
          label={t("bring.folder")}
          description={t("bring.folder-why")}
          value={folder}
          error={refused}
          onChange={(e) => {
            setFolder(e.currentTarget.value);
            setPage(null);
            preview.reset();
          }}
          data-testid="field-folder"
        />
        <PasswordInput
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          label={t("bring.passphrase")}
          value={passphrase}
          onChange={(e) => setPassphrase(e.currentTarget.value)}
          miw={240}
        />
        <Button
          type="submit"
          variant={page ? "default" : "filled"}
          loading={preview.isPending}
          disabled={!folder.trim()}
        >
          {t("bring.look")}
        </Button>
      </SubmitForm>
      {preview.isError && !refused && <ErrorBanner error={preview.error} />}
      <ErrorBanner error={migrate.error} />
      {migrate.data && <MigrationSummary result={migrate.data} />}
      {page && (
        <GoodsSelection
          page={page}
          busy={migrate.isPending}
          onMigrate={(subjects) =>
            migrate.mutate({ call: "bring", folder: folder.trim(), subjects, ...(passphrase && { passphrase }) })
          }
        />
      )}
    </>
  );
}

export function MigratePage() {
  const { t } = useLocale();
  return (
    <PageFrame layout="wide" data-testid="bring-page">
      <a className="sr-link sr-exchange-up" href={routeUrl(["network"])}>
        {t("network.title")}
      </a>
      <PageHead title={t("bring.title")} />
      <p className="sr-soft sr-migrate-lead">{t("bring.lead")}</p>
      <WhenUnlocked>
        <MigrationSteps />
      </WhenUnlocked>
    </PageFrame>
  );
}
