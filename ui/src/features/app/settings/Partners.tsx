// Lists the connections with partners, and changes the storage for their letters.

import { useState } from "react";
import { ButtonRow, Hint, Link, PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { QueryError } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ConnectionChip } from "../../membership/parties/connections/ConnectionChip";
import { StorageDialog } from "../../membership/parties/connections/StorageDialog";
import { useConnections } from "../../membership/parties/connections/useConnections";

export function PartnersSection() {
  const { t, f } = useLocale();
  const query = useConnections();
  const [opened, setOpened] = useState(false);
  if (!query.data) return <QueryError query={query} />;
  const { connections, storage, has_storage: hasStorage, is_main: isMain } = query.data;
  const close = () => setOpened(false);
  const kept = storage ? "connections.kept-in" : hasStorage && "connections.kept-with-website";
  return (
    <Section title={t("connections.all")} id="connections">
      <div className="sr-stack">
        {connections.length === 0 && <Hint>{t("connections.none")}</Hint>}
        <PlainList>
          {connections.map(({ partner, name, heard }) => (
            <li key={partner}>
              <Link href={subjectUrl(partner)}>{f.local(name)}</Link> <ConnectionChip partner={partner} />{" "}
              {heard && <Soft>{f.pair(t("connections.heard"), f.ago(heard))}</Soft>}
            </li>
          ))}
        </PlainList>
        {kept && <Hint>{t(kept, { bucket: storage?.bucket })}</Hint>}
        {!isMain && <Hint>{t("connections.main-only")}</Hint>}
        {isMain && (
          <WhenUnlocked>
            <ButtonRow>
              <SecondaryButton size="sm" onClick={() => setOpened(true)} data-testid="letter-storage-open">
                {t("connections.storage")}
              </SecondaryButton>
            </ButtonRow>
          </WhenUnlocked>
        )}
      </div>
      {opened && <StorageDialog saved={storage} onConnected={close} onClose={close} />}
    </Section>
  );
}
