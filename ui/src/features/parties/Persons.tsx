// Lists a company's contact persons, and offers its owner to erase one of them or the partner itself.

import { useState } from "react";
import type { ContactPerson, Detail, PartyView, Payload, Profile } from "../../api/generated";
import { ButtonRow, PlainList, SecondaryButton, Section, Soft } from "../../components/Blocks";
import { joinParts, useLocale } from "../../shared/format";
import { type Body, bodyOf } from "../../shared/payload";
import { useSession } from "../../shared/session";
import { EraseDialog } from "./EraseDialog";

function contactsIn(payload: Payload): ContactPerson[] {
  const body = bodyOf(payload);
  const profile = ((body.details as Body | undefined) ?? body).profile as Profile | undefined;
  return profile?.contacts ?? [];
}

/** The persons who are only in earlier versions of the profile. They stay there until they are erased. */
function formerNames(detail: Detail, current: ContactPerson[]): string[] {
  const names = new Set(detail.timeline.flatMap((entry) => contactsIn(entry.payload)).map((person) => person.name));
  return [...names].filter((name) => current.every((person) => person.name !== name));
}

export function Persons({ detail, view }: { detail: Detail; view: PartyView }) {
  const { t } = useLocale();
  const { party, locked } = useSession();
  const [erasing, setErasing] = useState<{ contact?: string } | null>(null);
  const { subject, type } = detail.row;
  const mayErase = !locked && subject.startsWith(`${type}:${party}:`);
  const current = view.profile.contacts ?? [];
  const lines = [
    ...current.map(({ name, position, email, phone }) => ({ name, more: joinParts(position, email, phone) })),
    ...(mayErase ? formerNames(detail, current) : []).map((name) => ({ name, more: t("erasure.former") })),
  ];
  return (
    <>
      {lines.length > 0 && (
        <Section title={t("fields.contacts")} id="contacts">
          <PlainList>
            {lines.map(({ name, more }, n) => (
              <li key={n} className="sr-line">
                {name} <Soft>{more}</Soft>
                {mayErase && (
                  <SecondaryButton onClick={() => setErasing({ contact: name })} data-testid={`erase-contact-${n}`}>
                    {t("erasure.erase")}
                  </SecondaryButton>
                )}
              </li>
            ))}
          </PlainList>
        </Section>
      )}
      {mayErase && type === "partner" && !view.undisclosed && (
        <ButtonRow>
          <SecondaryButton onClick={() => setErasing({})} data-testid="erase-partner">
            {t("erasure.erase-partner")}
          </SecondaryButton>
        </ButtonRow>
      )}
      {erasing && <EraseDialog subject={subject} contact={erasing.contact} onClose={() => setErasing(null)} />}
    </>
  );
}
