// Repairs a damaged ledger from wherever the damage is reported: a button, progress and a summary of the result.

import { Button, Checkbox, PasswordInput, TextInput } from "@mantine/core";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { asUserError, errorMessage } from "../../api/errors";
import type { RepairResult } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { listen } from "../../api/host";
import { Paragraph, SubmitForm } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { FaultList } from "./Faults";
import { LossesBanner } from "./Losses";

/**
 * Query key that holds the result until it is read. A repair reopens the ledger, which unmounts the page with the
 * button.
 */
const REPAIR_RESULT_KEY = ["mended"];

export function useRepairResult(): RepairResult | null {
  const cached = useQuery<RepairResult | null>({
    queryKey: REPAIR_RESULT_KEY,
    queryFn: () => null,
    staleTime: Infinity,
    gcTime: Infinity,
  });
  return cached.data ?? null;
}

export function RepairButton() {
  const { t, f } = useLocale();
  const client = useQueryClient();
  const [progress, setProgress] = useState<{ height: number; of: number } | null>(null);
  const mutation = useCallMutation<"repair">((result) => client.setQueryData(REPAIR_RESULT_KEY, result));
  useEffect(
    () => listen((event) => event.event === "repair" && setProgress({ height: event.height, of: event.of })),
    [],
  );
  return (
    <div className="sr-repair">
      <Paragraph>{t("repair.why")}</Paragraph>
      {mutation.isError && (
        <p className="sr-field-error" role="alert">
          {errorMessage(t, asUserError(mutation.error))}
        </p>
      )}
      <Button
        size="xs"
        loading={mutation.isPending}
        onClick={() => mutation.mutate({ call: "repair" })}
        data-testid="repair"
      >
        {t("repair.do")}
      </Button>
      {mutation.isPending && (
        <Paragraph role="status" data-testid="repair-at">
          {progress
            ? t("repair.at", { height: f.number(progress.height), of: f.number(progress.of) })
            : t("repair.begins")}
        </Paragraph>
      )}
    </div>
  );
}

/** The ways on when no known backup holds what is lost: another backup, or doing without all but a block. */
function StillLostForm({ lacksBlock }: { lacksBlock: boolean }) {
  const { t } = useLocale();
  const client = useQueryClient();
  const [backup, setBackup] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [givesUp, setGivesUp] = useState(false);
  const mutation = useCallMutation<"repair">((result) => client.setQueryData(REPAIR_RESULT_KEY, result));
  const repair = () =>
    mutation.mutate({
      call: "repair",
      backup: backup.trim() || undefined,
      give_up: givesUp,
      passphrase: passphrase || undefined,
    });
  const error = mutation.error && errorMessage(t, mutation.error);
  const isOfPassphrase = mutation.error?.field === "passphrase";
  return (
    <SubmitForm onSubmit={repair}>
      <TextInput
        label={t("losses.other-backup")}
        value={backup}
        error={!isOfPassphrase && error}
        onChange={(event) => setBackup(event.currentTarget.value)}
      />
      {lacksBlock ? (
        <PasswordInput
          my={8}
          label={t("repair.passphrase")}
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          value={passphrase}
          error={isOfPassphrase && error}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
        />
      ) : (
        <Checkbox
          my={8}
          label={t("losses.give-up")}
          checked={givesUp}
          onChange={(event) => setGivesUp(event.currentTarget.checked)}
        />
      )}
      <Button size="xs" type="submit" loading={mutation.isPending} data-testid="repair-again">
        {t("repair.do")}
      </Button>
    </SubmitForm>
  );
}

/** Describes the repair's result as sentences. */
function useRepairSummary(result: RepairResult): string[] {
  const { t, f } = useLocale();
  const sentences = [
    result.unmended && errorMessage(t, result.unmended),
    result.given > 0 && t("repair.given", { count: result.given }),
    result.from_backups && t("repair.from-backups", { total: f.number(result.from_backups) }),
    result.recovered > 0 && t("losses.recovered", { total: f.number(result.recovered) }),
    result.begun_again && t("repair.begun-again"),
    result.votes_anew && t("repair.votes"),
    result.lost > 0 && t("repair.lost", { count: result.lost }),
    result.clean && t("repair.clean", { height: f.number(result.height) }),
    result.aside && t("repair.aside", { folder: result.aside }),
  ];
  return sentences.filter((one) => typeof one === "string");
}

export function RepairSummary({ result }: { result: RepairResult }) {
  const { t } = useLocale();
  const client = useQueryClient();
  const sentences = useRepairSummary(result);
  const title = result.clean ? (result.found ? "repair.mended" : "repair.nothing") : "repair.not-mended";
  const dismiss = () => {
    client.setQueryData(REPAIR_RESULT_KEY, null);
    client.invalidateQueries({ predicate: (query) => query.queryKey[0] !== REPAIR_RESULT_KEY[0] });
  };
  return (
    <section className="sr-card" data-testid="mended">
      <h1>{t(title)}</h1>
      {sentences.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {result.unmended && <StillLostForm lacksBlock />}
      <LossesBanner losses={result.losses}>{!result.unmended && <StillLostForm lacksBlock={false} />}</LossesBanner>
      {result.left.length > 0 && <FaultList faults={result.left} />}
      <Button onClick={dismiss} data-testid="mended-on">
        {t("repair.on")}
      </Button>
    </section>
  );
}
