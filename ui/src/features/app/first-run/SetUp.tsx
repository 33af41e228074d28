// The form for setting up a firm, on a solo ledger, in a new network or as an applicant to one.

import { Button, Radio, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { Profile, Session, UserError } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import { VISIBILITY } from "../../../shared/form/commonFields";
import { Fields } from "../../../shared/form/Fields";
import type { Field, FormValues } from "../../../shared/form/spec";
import { MIN_PASSPHRASE_LENGTH, NewPassphraseInput } from "../../../shared/inputs/controls";
import { holdText } from "../../../shared/navigation/heldText";
import { routeUrl } from "../../../shared/navigation/route";
import { AddressReach } from "../../membership/alliance/AddressReach";
import type { Invitation } from "./invitation";

const TRADE_ROLES = ["manufacturer", "exporter", "buyer", "carrier", "forwarder", "warehouse", "inspector", "lender"];

const profileFields = (roles: string[]): Field[] => [
  { path: "name", type: "local", abroad: true },
  { path: "country", type: "country" },
  { path: "address", type: "text", optional: true, folds: "never", wide: true },
  { path: "roles", type: "many", options: roles },
];

/** Returns a callback that switches to a newly opened ledger and navigates to `page`. */
export function useEnterLedger(page = () => "#/") {
  const client = useQueryClient();
  return (session: Session) => {
    client.setQueryData(["session", { call: "session" }], session);
    client.invalidateQueries();
    window.location.hash = page();
  };
}

/** What the form sets up: a solo ledger, perhaps for a partner's link, a new network, or an application to an existing one. */
type SetUpMode = "solo" | "connect" | "found" | { join: Invitation };

/** The inputs beside the profile, each by the field that the core's errors name. */
const EXTRA_INPUTS = {
  solo: [],
  connect: ["link"],
  found: ["network", "address"],
  join: ["contact", "validator"],
  open: ["validator"],
} as const;
const HEADINGS = {
  solo: ["first.set-up", "first.set-up-lead", "first.found"],
  connect: ["connections.connect", "connections.set-up-lead", "first.found"],
  found: ["joining.found", "joining.found-lead", "joining.found-do"],
  join: ["first.join-as", "first.join-lead", "first.join-do"],
  open: ["first.join-as", "open.join-lead", "open.join-do"],
} as const;
type Extras = Record<string, string | undefined>;

function firstPage(mode: SetUpMode, { link }: Extras): string {
  // An applicant can name a recovery kit only once it is admitted; Home then asks for one.
  if (typeof mode !== "string") return routeUrl([]);
  const next = { solo: null, connect: "connect", found: "invite" }[mode];
  return routeUrl(["keys", "safeguards"], { next, held: link && holdText(link) });
}

function buildRequest(mode: SetUpMode, profile: Profile, passphrase: string, extras: Extras) {
  const given = (name: string) => extras[name]?.trim() || undefined;
  if (mode === "solo" || mode === "connect") return { call: "set-up", profile, passphrase } as const;
  if (mode === "found") {
    const name = given("network") ?? null;
    const address = given("address") ?? "";
    return { call: "found-network", name, profile, passphrase, address, open: extras.profile === "open" } as const;
  }
  const offer = { contact: given("contact"), validator: given("validator") };
  return { call: "set-up", profile, passphrase, invitation: mode.join.content, ...offer } as const;
}

function ExtraInputs(props: {
  names: readonly string[];
  values: Extras;
  error: UserError | null;
  set(values: Extras): void;
}) {
  const { t } = useTranslation();
  const { values, error } = props;
  return props.names.map((name) => (
    <TextInput
      key={name}
      mt={16}
      label={t(`joining.input.${name}`)}
      description={t(`joining.input.${name}-why`)}
      withAsterisk={name === "address"}
      autoComplete="off"
      value={values[name] ?? ""}
      error={error?.field === name && errorMessage(t, error)}
      onChange={(event) => props.set({ ...values, [name]: event.currentTarget.value })}
      data-testid={`extra-${name}`}
    />
  ));
}

/** Who may write to the network that is founded. */
function ProfileChoice({ value, onChange }: { value: string; onChange(value: string): void }) {
  const { t } = useTranslation();
  return (
    <Radio.Group mt={16} label={t("open.profile")} value={value} onChange={onChange}>
      {["alliance", "open"].map((profile) => (
        <Radio
          key={profile}
          mt={8}
          value={profile}
          label={t(`open.profile.${profile}`)}
          description={t(`open.profile.${profile}-why`)}
          data-testid={`profile-${profile}`}
        />
      ))}
    </Radio.Group>
  );
}

/** The country of the system's locale. English is used everywhere, so its region is no evidence. */
function systemCountry(): string | undefined {
  return /^(?:de|zh)(?:-[A-Z][a-z]{3})?-([A-Z]{2})$/.exec(navigator.language)?.[1];
}

/** Collects the firm's profile and passphrase. */
export function SetUpForm({ mode, link, onBack }: { mode: SetUpMode; link?: string; onBack(): void }) {
  const { t } = useTranslation();
  const joins = typeof mode !== "string";
  const kind = joins ? (mode.join.open ? "open" : "join") : mode;
  const [entered, setEntered] = useState<FormValues>({ country: systemCountry() });
  const [extras, setExtras] = useState<Extras>({ link });
  const enter = useEnterLedger(() => firstPage(mode, extras));
  const [secret, setSecret] = useInputState("");
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"set-up" | "found-network">(enter);
  const { error } = mutation;
  // Until roles are chosen, an applicant outside China is taken for a buyer.
  const roles = [joins && entered.country && entered.country !== "CN" ? "buyer" : "exporter"];
  const values = { roles, visibility: "listed", ...entered };
  const set = ({ roles: next, ...rest }: FormValues) => setEntered(next === roles ? rest : { ...rest, roles: next });
  // A founder's name is that of its validator, and a solo ledger has no other readers.
  const fields = joins ? [...profileFields([...TRADE_ROLES, "authority"]), VISIBILITY] : profileFields(TRADE_ROLES);
  const assembled = assembleBody(fields, values);
  const short = secret.length < MIN_PASSPHRASE_LENGTH;
  const isAboutProfile = error?.field?.startsWith("profile.");
  const refused: UserError[] = error && isAboutProfile ? [{ ...error, field: error.field?.slice(8) ?? null }] : [];
  const isShownByInput = isAboutProfile || [...EXTRA_INPUTS[kind], "passphrase"].includes(error?.field ?? "");
  const submit = () => {
    setSubmitted(true);
    if (assembled.problems.length || short) return;
    const profile = { visibility: "listed", ...assembled.body, identifiers: [] } as unknown as Profile;
    mutation.mutate(buildRequest(mode, profile, secret, extras));
  };
  const tooShort = submitted && short && t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH });
  const problem = tooShort || (error?.field === "passphrase" ? errorMessage(t, error) : null);
  const [title, lead, button] = HEADINGS[kind];
  return (
    <SubmitForm onSubmit={submit} className="sr-set-up" data-testid="form-set-up">
      {typeof mode === "string" ? <h1>{t(title)}</h1> : <h2>{t(title, { name: mode.join.name })}</h2>}
      <Lead>{t(lead)}</Lead>
      {!isShownByInput && <ErrorBanner error={error} />}
      <Fields
        kind="set-up"
        fields={fields}
        values={values}
        problems={submitted ? [...assembled.problems, ...refused] : refused}
        detail={null}
        me=""
        set={set}
      />
      {kind === "found" && (
        <ProfileChoice value={extras.profile ?? "alliance"} onChange={(profile) => setExtras({ ...extras, profile })} />
      )}
      <ExtraInputs names={EXTRA_INPUTS[kind]} values={extras} error={error} set={setExtras} />
      <AddressReach address={extras.address ?? extras.validator ?? ""} />
      <NewPassphraseInput mt={16} label={t("first.passphrase")} value={secret} error={problem} onChange={setSecret} />
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="set-up">
          {t(button)}
        </Button>
        <QuietButton onClick={onBack} data-testid="set-up-back">
          {t("common.back")}
        </QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}
