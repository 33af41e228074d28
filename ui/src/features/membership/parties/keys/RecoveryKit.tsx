// Guides the user through the printed recovery kit: create it, test it, register it on the ledger and delete its file.

import { Button, TextInput } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../../api/errors";
import type { KeysPage, KitLine, UserError } from "../../../../api/generated";
import { useCallMutation } from "../../../../api/hooks";
import { call } from "../../../../api/host";
import { Banner, Facts, Mono, Paragraph, SecondaryButton, Section, SubmitForm } from "../../../../components/Blocks";
import { KeyChangeNotice } from "../../../../shared/backup/KeyChangeNotice";
import { RecoveryPhraseInput } from "../../../../shared/backup/RecoveryPhraseInput";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../../shared/form/open";
import { useLocale } from "../../../../shared/format/format";
import { StateChip } from "../../../../shared/subject/State";

function useInvalidateKeys() {
  const client = useQueryClient();
  return () => {
    for (const name of ["keys", "home"]) client.invalidateQueries({ queryKey: [name] });
  };
}

function CreateKitForm(props: { folder: string; isReplacement: boolean; onCreated(): void }) {
  const { t, i18n } = useTranslation();
  const invalidate = useInvalidateKeys();
  const [folder, setFolder] = useState(props.folder);
  const mutation = useCallMutation<"kit-make">(() => {
    invalidate();
    props.onCreated();
  });
  const submit = () => {
    mutation.mutate({ call: "kit-make", to: folder.trim(), language: i18n.language });
  };
  return (
    <SubmitForm onSubmit={submit} className="sr-kit-make" data-testid="kit-make-form">
      <TextInput
        label={t("keyring.kit-folder")}
        description={t("keyring.kit-folder-why")}
        value={folder}
        error={mutation.isError ? errorMessage(t, mutation.error) : null}
        onChange={(e) => setFolder(e.currentTarget.value)}
        data-testid="kit-folder"
      />
      <Button
        type="submit"
        size="sm"
        mt={10}
        disabled={!folder.trim()}
        loading={mutation.isPending}
        data-testid="kit-make"
      >
        {t(props.isReplacement ? "keyring.kit-make-new" : "keyring.kit-make")}
      </Button>
    </SubmitForm>
  );
}

/** Tests a kit by having its recovery phrase typed back. The input is cleared only once it is correct. */
function TestKitForm(props: { kit: KitLine }) {
  const { t } = useLocale();
  const invalidate = useInvalidateKeys();
  const [phrase, setPhrase] = useState("");
  const [passed, setPassed] = useState(false);
  const mutation = useCallMutation<"kit-try">(() => {
    setPhrase("");
    setPassed(true);
    invalidate();
  });
  const submit = () => {
    if (phrase.trim()) mutation.mutate({ call: "kit-try", words: phrase });
  };
  if (passed) {
    return (
      <p role="status" data-testid="kit-good">
        {t("keyring.kit-good", { fingerprint: props.kit.fingerprint })}
      </p>
    );
  }
  return (
    <SubmitForm onSubmit={submit} data-testid="kit-try-form">
      <RecoveryPhraseInput
        value={phrase}
        error={mutation.isError ? mutation.error : null}
        onChange={(next) => {
          setPhrase(next);
          mutation.reset();
        }}
      />
      <Button type="submit" size="sm" mt={10} loading={mutation.isPending} data-testid="kit-try">
        {t("keyring.kit-try")}
      </Button>
    </SubmitForm>
  );
}

/** Warns that the kit's file is still on disk: anyone who copies it can take over the company's identity. */
function KitFileWarning(props: { kit: KitLine }) {
  const { t } = useLocale();
  const invalidate = useInvalidateKeys();
  const mutation = useCallMutation<"kit-forget">(invalidate);
  const { file, tried } = props.kit;
  if (!file) return null;
  return (
    <Banner tone={tried ? "refused" : "signed"} title={t("keyring.kit-file", { path: file })} id="kit-file">
      <Paragraph>{t(tried ? "keyring.kit-file-delete" : "keyring.kit-file-print")}</Paragraph>
      <SecondaryButton
        loading={mutation.isPending}
        onClick={() => mutation.mutate({ call: "kit-forget" })}
        data-testid="kit-forget"
      >
        {t("keyring.kit-forget")}
      </SecondaryButton>
      <ErrorBanner error={mutation.error} />
    </Banner>
  );
}

/** The kit registered on the ledger. */
function RegisteredKit({ kit }: { kit: KitLine; canManage: boolean }) {
  const { t, f } = useLocale();
  const [testing, setTesting] = useState(!kit.tried);
  return (
    <div data-testid="kit-standing">
      <Facts
        items={[
          [
            t("keyring.fingerprint"),
            <span key="f">
              <Mono>{kit.fingerprint}</Mono> <StateChip state={kit.tried ? "kit-tried" : "kit-untried"} />
            </span>,
          ],
          [t("keyring.kit-named"), kit.named && f.time(kit.named)],
          [t("keyring.kit-tried"), kit.tried ? f.time(kit.tried) : t("settings.never")],
        ]}
      />
      {kit.doubtful && (
        <p className="sr-key-suspected" data-testid="kit-doubtful">
          {t("keyring.kit-doubtful")}
        </p>
      )}
      {!kit.tried && <p>{t("keyring.kit-untried-why")}</p>}
      <KitFileWarning kit={kit} />
      {testing ? (
        <TestKitForm kit={kit} />
      ) : (
        <Button size="compact-sm" variant="subtle" onClick={() => setTesting(true)} data-testid="kit-try-again">
          {t("keyring.kit-try-again")}
        </Button>
      )}
    </div>
  );
}

async function nameKit({ key }: KitLine): Promise<void> {
  const payloads = [{ kind: "parties.recovery-named.1" as const, body: { key } }];
  const { review, problems } = await call({ call: "review", payloads });
  if (problems[0]) throw problems[0];
  await call({ call: "sign", review, draft: null });
}

/** A kit that is created but not yet registered: print, test, register. */
function UnregisteredKit({ kit, isPending, namesAtOnce }: { kit: KitLine; isPending: boolean; namesAtOnce?: boolean }) {
  const { t } = useLocale();
  const naming = useMutation<unknown, UserError>({ mutationFn: () => nameKit(kit), onSuccess: useInvalidateKeys() });
  return (
    <div className="sr-kit-new" data-testid="kit-new">
      <h3>
        {t("keyring.kit-new")} <Mono>{kit.fingerprint}</Mono>
      </h3>
      <KitFileWarning kit={kit} />
      {!kit.tried && <p>{t("keyring.kit-type-back")}</p>}
      {!kit.tried && <TestKitForm kit={kit} />}
      {kit.tried && (
        <>
          <p role="status" data-testid="kit-to-name">
            {t(isPending ? "keyring.kit-waits" : "keyring.kit-good-name")}
          </p>
          {!isPending && (
            <Button
              size="sm"
              loading={naming.isPending}
              onClick={() =>
                namesAtOnce ? naming.mutate() : openPrefilled("parties.recovery-named", { key: kit.key })
              }
              data-testid="kit-name"
            >
              {t("actions.parties.recovery-named")}
            </Button>
          )}
          <ErrorBanner error={naming.error} />
        </>
      )}
    </div>
  );
}

interface RecoveryKitProps {
  page: KeysPage;
  canManage: boolean;
  /** While the company is set up: the kit replaces none, so it is named without a review, and its lack is no warning. */
  isFirst?: boolean;
}

export function RecoveryKit({ page, canManage, isFirst }: RecoveryKitProps) {
  const { t } = useLocale();
  const [creating, setCreating] = useState(false);
  const isPending = page.pending.some((one) => one.key === page.new_kit?.key);
  const showCreateForm = canManage && !page.new_kit && (creating || !page.kit);
  return (
    <Section title={t("keyring.kit")} id="kit">
      <p className="sr-soft sr-key-why">{t("keyring.kit-why")}</p>
      {!page.kit && !page.new_kit && !isFirst && (
        <Banner tone="late" title={t("keyring.kit-none")} id="kit-none">
          {t("keyring.kit-none-why")}
        </Banner>
      )}
      <KeyChangeNotice />
      {page.kit && <RegisteredKit key={page.kit.key} kit={page.kit} canManage={canManage} />}
      {page.new_kit && canManage && (
        <UnregisteredKit
          key={page.new_kit.key}
          kit={page.new_kit}
          isPending={isPending}
          namesAtOnce={isFirst && !page.kit}
        />
      )}
      {showCreateForm && (
        <CreateKitForm folder={page.folder} isReplacement={page.kit !== null} onCreated={() => setCreating(false)} />
      )}
      {canManage && !showCreateForm && !isPending && !creating && (
        <div className="sr-kit-foot">
          <Button size="compact-sm" variant="subtle" onClick={() => setCreating(true)} data-testid="kit-another">
            {t("keyring.kit-make-new")}
          </Button>
        </div>
      )}
      {canManage && creating && page.new_kit && !isPending && (
        <CreateKitForm folder={page.folder} isReplacement onCreated={() => setCreating(false)} />
      )}
    </Section>
  );
}
