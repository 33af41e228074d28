// Shows the current root key and, while this installation holds it, offers to rotate it.

import type { KeysPage } from "../../../../api/generated";
import { useCallMutation } from "../../../../api/hooks";
import { Facts, SecondaryButton, Section, Soft } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../../shared/form/open";
import { useLocale } from "../../../../shared/format/format";
import { useSession } from "../../../../shared/session/session";

export function RootKeySection(props: { page: KeysPage; canManage: boolean }) {
  const { t, f } = useLocale();
  const session = useSession();
  const generateKey = useCallMutation<"next-root">((generated) =>
    openPrefilled("parties.root-replaced", { key: generated.key }),
  );
  const { root } = props.page;
  return (
    <Section title={t("parties.root-key")} id="root-key">
      {!root && <p>{t("keyring.unseen")}</p>}
      {root && (
        <Facts
          items={[
            [
              t("keyring.fingerprint"),
              <span key="f" className="sr-mono">
                {root.fingerprint}
              </span>,
            ],
            [t("keyring.since-when"), root.since && f.time(root.since)],
            [t("keyring.kept"), root.here ? t(`settings.stores.${session.key_store}`) : t("keyring.elsewhere")],
            [
              t("fields.key"),
              <span key="k" className="sr-mono sr-key-text">
                {root.key}
              </span>,
            ],
          ]}
        />
      )}
      {props.canManage && !session.sample && (
        <div className="sr-actions sr-above">
          <SecondaryButton
            size="sm"
            loading={generateKey.isPending}
            onClick={() => generateKey.mutate({ call: "next-root" })}
            data-testid="replace-root"
          >
            {t("actions.parties.root-replaced")}
          </SecondaryButton>
          <Soft>{t("keyring.replace-why")}</Soft>
        </div>
      )}
      <ErrorBanner error={generateKey.error} />
    </Section>
  );
}
