// UI for a locked ledger, which can be read but not signed on until the passphrase is entered.

import { Button, PasswordInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { IconLock } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import { useCall, useCallMutation } from "../../api/hooks";
import { EmptyState, Link, Note, Paragraph, SubmitForm } from "../../components/Blocks";
import { focusPage } from "../../components/focus";
import { heldKit } from "../backup/takeover";
import { Dialog } from "../inputs/controls";
import { routeUrl } from "../navigation/route";
import { EncryptionProgress } from "./Encrypting";
import { useSession } from "./session";

/** Renders its children only while the session is unlocked and can sign. */
export function WhenUnlocked(props: { children: ReactNode; fallback?: ReactNode }) {
  return useSession().locked ? props.fallback : props.children;
}

/** Replaces a form while the ledger is locked. */
export function LockedForm() {
  const { t } = useTranslation();
  return <EmptyState>{t("locked.form")}</EmptyState>;
}

export function UnlockForm(props: { takesFocus?: boolean; onDone?(): void }) {
  const { t } = useTranslation();
  const client = useQueryClient();
  const [passphrase, setPassphrase] = useInputState("");
  const mutation = useCallMutation<"unlock">((session) => {
    client.setQueryData(["session", { call: "session" }], session);
    client.invalidateQueries();
    props.onDone?.();
  });
  // The passphrase that is typed replaces a stored one, so a slip must not go unnoticed.
  const choosesNew = useCall({ call: "session" }).data?.key_store === "open-file";
  const [repeated, setRepeated] = useInputState("");
  const differs = choosesNew && repeated !== passphrase;
  const submit = () => {
    if (passphrase && !differs) mutation.mutate({ call: "unlock", passphrase });
  };
  return (
    <SubmitForm onSubmit={submit}>
      {choosesNew && <Paragraph>{t("protection.choose-why")}</Paragraph>}
      <PasswordInput
        visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
        label={t(choosesNew ? "protection.passphrase.new" : "first.passphrase")}
        value={passphrase}
        onChange={setPassphrase}
        error={mutation.isError ? errorMessage(t, mutation.error) : null}
        data-autofocus
        autoFocus={props.takesFocus}
        data-testid="field-passphrase"
        autoComplete="current-password"
      />
      {choosesNew && (
        <PasswordInput
          mt={8}
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          label={t("protection.passphrase.repeat")}
          value={repeated}
          onChange={setRepeated}
          error={repeated && differs && t("protection.passphrase.differs")}
          data-testid="passphrase-repeat"
        />
      )}
      <Button type="submit" mt={16} disabled={differs} loading={mutation.isPending} data-testid="unlock">
        {t("locked.unlock")}
      </Button>
      <EncryptionProgress pending={mutation.isPending} />
    </SubmitForm>
  );
}

/** The banner shown while the ledger is locked, with the unlock dialog. */
export function LockedBanner() {
  const { t } = useTranslation();
  const session = useSession();
  // A member of a network receives nothing while it is locked, so it is asked at once, unless it uses the kit.
  // So is a company whose data only the unlocking encrypts.
  const [open, setOpen] = useState((session.shared || session.unencrypted === true) && session.locked && !heldKit());
  if (!session.locked) return null;
  return (
    <div className="sr-locked" role="status" data-testid="locked">
      <IconLock size={16} aria-hidden="true" />
      <span>
        {t(session.shared ? "locked.line-network" : "locked.line")}{" "}
        {session.unencrypted && t("locked.line-unencrypted")}
      </span>
      <Button size="compact-sm" onClick={() => setOpen(true)} data-testid="unlock-open">
        {t("locked.open")}
      </Button>
      <Dialog opened={open} onClose={() => setOpen(false)} title={t("locked.open")}>
        <UnlockForm
          onDone={() => {
            setOpen(false);
            // The banner and its button disappear, so move the focus to the page.
            focusPage();
          }}
        />
        <Note>
          <Link href={routeUrl(["keys", "recover"])} onClick={() => setOpen(false)} data-testid="unlock-lost">
            {t("locked.lost")}
          </Link>
        </Note>
      </Dialog>
    </div>
  );
}
