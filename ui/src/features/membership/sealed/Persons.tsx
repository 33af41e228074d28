// Lists a company's contact persons, and offers its owner to erase one of them or the partner itself.

import { useState } from "react";
import type { ContactPerson, Detail, PartyView, Payload, Profile } from "../../../api/generated";
import { ButtonRow, PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { type Body, bodyOf } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { EraseDialog } from "./EraseDialog";

function contactsIn(payload: Payload): ContactPerson[] {
  const body = bodyOf(payload);
  const profile = ((body.details as Body | undefined) ?? body).profile as Profile | undefined;
  return profile?.contacts ?? [];
}

/** The persons who are only in earlier versions of the profile. They stay there until they are erased. */
function formerPersons(versions: ContactPerson[][], current: ContactPerson[]): ContactPerson[] {
  const identity = (person: ContactPerson) =>
    joinParts(person.name, hasNamesake(versions, person) && (person.email ?? person.phone ?? person.position));
  const former = new Map(versions.flat().map((person) => [identity(person), person]));
  for (const person of current) former.delete(identity(person));
  return [...former.values()];
}

function hasNamesake(versions: ContactPerson[][], { name }: ContactPerson): boolean {
  return versions.some((contacts) => contacts.filter((person) => person.name === name).length > 1);
}

const particulars = ({ position, email, phone }: ContactPerson) => joinParts(position, email, phone);

export function Persons({ detail, view }: { detail: Detail; view: PartyView }) {
  const { t } = useLocale();
  const { party, locked } = useSession();
  const [erasing, setErasing] = useState<{ contact?: string; person?: ContactPerson } | null>(null);
  const { subject, type } = detail.row;
  const mayErase = !locked && subject.startsWith(`${type}:${party}:`);
  const current = view.profile.contacts ?? [];
  const versions = detail.timeline.map((entry) => contactsIn(entry.payload));
  const lines = [
    ...current.map((person) => ({ person, more: particulars(person) })),
    ...(mayErase ? formerPersons(versions, current) : []).map((person) => ({
      person,
      more: joinParts(t("erasure.former"), particulars(person)),
    })),
  ];
  return (
    <>
      {lines.length > 0 && (
        <Section title={t("fields.contacts")} id="contacts">
          <PlainList>
            {lines.map(({ person, more }, n) => (
              <li key={n} className="sr-line">
                {person.name} <Soft>{more}</Soft>
                {mayErase && (
                  <SecondaryButton
                    onClick={() => setErasing({ contact: person.name, person })}
                    data-testid={`erase-contact-${n}`}
                  >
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
      {erasing && <EraseDialog subject={subject} {...erasing} onClose={() => setErasing(null)} />}
    </>
  );
}
