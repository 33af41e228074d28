// The pages that invite a colleague, and that change a colleague's name and role.

import { Button, Radio, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { ColleagueRole, KeyLine } from "../../../../api/generated";
import { useCall, useCallMutation } from "../../../../api/hooks";
import {
  FormFoot,
  Hint,
  PageFrame,
  PageHead,
  QuietButton,
  SoftParagraph,
  SubmitForm,
  UnfoldButton,
} from "../../../../components/Blocks";
import { BackupPlaceRequest } from "../../../../shared/backup/DailyBackup";
import { ErrorBanner, QueryStatus } from "../../../../shared/errors/CallStatus";
import { saveFile } from "../../../../shared/files/saving";
import { navigate } from "../../../../shared/navigation/route";
import { useSession } from "../../../../shared/session/session";

const ROLES: ColleagueRole[] = ["sales", "logistics", "accounts", "all"];
const back = () => navigate(["keys"]);

function NameInput(props: { name: string; set(name: string): void }) {
  const { t } = useTranslation();
  return (
    <TextInput
      label={t("colleagues.name")}
      description={t("colleagues.name-why")}
      maxLength={60}
      value={props.name}
      onChange={(event) => props.set(event.currentTarget.value)}
      data-testid="field-name"
    />
  );
}

function RoleInput(props: { value: ColleagueRole | undefined; set(role: ColleagueRole): void }) {
  const { t } = useTranslation();
  return (
    <Radio.Group
      my={16}
      label={t("colleagues.role")}
      description={t("colleagues.role-why")}
      value={props.value ?? null}
      onChange={(role) => props.set(role as ColleagueRole)}
    >
      {ROLES.map((role) => (
        <Radio
          key={role}
          mt={12}
          value={role}
          label={t(`colleagues.roles.${role}`)}
          description={t(`colleagues.covers.${role}`)}
          data-testid={`role-${role}`}
        />
      ))}
      <SoftParagraph style={{ marginTop: 12 }}>{t("colleagues.limit")}</SoftParagraph>
    </Radio.Group>
  );
}

export function InviteColleaguePage() {
  const { t } = useTranslation();
  const { shared } = useSession();
  const [name, setName] = useState("");
  const [role, setRole] = useState<ColleagueRole>("sales");
  const [address, setAddress] = useInputState("");
  const [hasAddress, setHasAddress] = useState(false);
  const invite = useCallMutation<"colleague-invite">((file) => saveFile(file.name, file.content));
  const file = invite.data;
  const submit = () => {
    if (file) saveFile(file.name, file.content);
    else invite.mutate({ call: "colleague-invite", name, role, address: address.trim() || undefined });
  };
  const addressInput =
    hasAddress || invite.error?.field === "address" ? (
      <TextInput
        label={t("colleagues.address")}
        placeholder="192.168.1.20:4747"
        value={address}
        onChange={setAddress}
        data-testid="field-address"
      />
    ) : (
      <UnfoldButton onClick={() => setHasAddress(true)}>{t("colleagues.other-address")}</UnfoldButton>
    );
  return (
    <PageFrame layout="narrow">
      <SubmitForm onSubmit={submit} data-testid="colleague">
        <PageHead title={t("colleagues.add")} subtitle={t("colleagues.lead")} />
        <ErrorBanner error={invite.error} />
        {file ? (
          <p role="status" data-testid="colleague-invited">
            {t("colleagues.next", { file: file.name })}
          </p>
        ) : (
          <>
            <NameInput name={name} set={setName} />
            <RoleInput value={role} set={setRole} />
            {!shared && <Hint>{t("colleagues.becomes-main")}</Hint>}
            {!shared && addressInput}
          </>
        )}
        <FormFoot>
          <Button
            type="submit"
            variant={file ? "default" : "filled"}
            loading={invite.isPending}
            data-testid="colleague-invite"
          >
            {t("network.invite-save")}
          </Button>
          <QuietButton onClick={back}>{t("common.back")}</QuietButton>
        </FormFoot>
      </SubmitForm>
      {file && <BackupPlaceRequest />}
    </PageFrame>
  );
}

function EditForm({ line }: { line: KeyLine }) {
  const { t } = useTranslation();
  const [name, setName] = useState(line.name ?? "");
  const [role, setRole] = useState(line.role);
  const save = useCallMutation<"colleague-save">(back);
  return (
    <SubmitForm onSubmit={() => save.mutate({ call: "colleague-save", key: line.key, name, role })}>
      <PageHead
        title={line.translated_label || line.label || t("colleagues.main")}
        subtitle={t("colleagues.edit-why")}
      />
      <ErrorBanner error={save.error} />
      <NameInput name={name} set={setName} />
      {line.holder && <RoleInput value={role} set={setRole} />}
      <FormFoot>
        <Button type="submit" loading={save.isPending} data-testid="colleague-save">
          {t("colleagues.save")}
        </Button>
        <QuietButton onClick={back}>{t("common.back")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}

export function EditColleaguePage({ publicKey }: { publicKey: string }) {
  const keys = useCall({ call: "keys" });
  const line = [keys.data?.root, ...(keys.data?.keys ?? [])].find((one) => one?.key === publicKey);
  return (
    <PageFrame layout="narrow">
      <QueryStatus query={keys} />
      {line && <EditForm line={line} />}
    </PageFrame>
  );
}
