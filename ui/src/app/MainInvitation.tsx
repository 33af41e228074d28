// Saves the invitation with which colleagues find a restored main computer, if need be under another address.

import { TextInput } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { UserError } from "../api/generated";
import { call } from "../api/host";
import { QuietButton, SecondaryButton } from "../components/Blocks";
import { saveDeviceInvitation } from "../shared/backup/takeover";
import { ErrorBanner } from "../shared/errors/CallStatus";

async function saveInvitation(address: string | undefined): Promise<void> {
  if (address) {
    const { name } = await call({ call: "network" });
    await call({ call: "seat-make", name, address });
  }
  await saveDeviceInvitation();
}

export function MainInvitation() {
  const { t } = useTranslation();
  const [address, setAddress] = useState<string | null>(null);
  const save = useMutation<void, UserError>({ mutationFn: () => saveInvitation(address?.trim()) });
  return (
    <>
      {address !== null && (
        <TextInput
          size="xs"
          autoFocus
          aria-label={t("colleagues.address")}
          placeholder="office.example:4747"
          value={address}
          onChange={(event) => setAddress(event.currentTarget.value)}
          data-testid="main-address"
        />
      )}
      <SecondaryButton size="xs" loading={save.isPending} onClick={() => save.mutate()} data-testid="main-invite">
        {t("network.invite-save")}
      </SecondaryButton>
      {address === null && (
        <QuietButton size="xs" onClick={() => setAddress("")}>
          {t("restored.other-address")}
        </QuietButton>
      )}
      <ErrorBanner error={save.error} />
    </>
  );
}
