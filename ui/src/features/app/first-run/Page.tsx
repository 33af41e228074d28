// The first-run screen: try the sample company, set up a firm, join or found an alliance, or restore a backup.

import { Loader } from "@mantine/core";
import { IconAffiliate, IconBuildingFactory2, IconCompass } from "@tabler/icons-react";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../../../api/hooks";
import { Lead, UnfoldButton } from "../../../components/Blocks";
import { useStepFocus } from "../../../components/focus";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/CallStatus";
import { HelpButton, HelpTopic } from "../../../shared/help";
import type { Invitation } from "./invitation";
import { InvitationDrop, JoinFlow } from "./Join";
import { RestoreForm } from "./Restore";
import { SetUpForm, useEnterLedger } from "./SetUp";

function LanguageChoice(props: { language: string; onChange(language: string): void }) {
  const { t } = useTranslation();
  const data = ["en", "zh", "de"].map((value) => ({ value, label: t(`languages.own.${value}`) }));
  return (
    <Select
      size="xs"
      w={120}
      aria-label={t("settings.language")}
      data={data}
      value={props.language}
      allowDeselect={false}
      onChange={(v) => v && props.onChange(v)}
      data-testid="language-switch"
    />
  );
}

function StartOptions(props: {
  onSetUp(): void;
  onJoin(invitation: Invitation | null): void;
  onFound(): void;
  onRestore(): void;
}) {
  const { t } = useTranslation();
  const enter = useEnterLedger();
  const sample = useCallMutation<"load-sample">(enter);
  return (
    <>
      <h1 tabIndex={-1}>{t("first.title")}</h1>
      <Lead>{t("first.lead")}</Lead>
      <ErrorBanner error={sample.error} />
      <div className="sr-choices">
        <button
          type="button"
          className="sr-choice"
          disabled={sample.isPending}
          onClick={() => sample.mutate({ call: "load-sample" })}
          data-testid="first-run-sample"
        >
          {sample.isPending ? <Loader size={28} /> : <IconCompass size={28} stroke={1.5} aria-hidden="true" />}
          <strong>{t("first.sample")}</strong>
          <span>{t(sample.isPending ? "first.sample-loading" : "first.sample-why")}</span>
        </button>
        <button
          type="button"
          className="sr-choice"
          disabled={sample.isPending}
          onClick={props.onSetUp}
          data-testid="first-run-setup"
        >
          <IconBuildingFactory2 size={28} stroke={1.5} aria-hidden="true" />
          <strong>{t("first.set-up")}</strong>
          <span>{t("first.set-up-why")}</span>
        </button>
        <button
          type="button"
          className="sr-choice"
          disabled={sample.isPending}
          onClick={() => props.onJoin(null)}
          data-testid="first-run-join"
        >
          <IconAffiliate size={28} stroke={1.5} aria-hidden="true" />
          <strong>{t("first.join")}</strong>
          <span>{t("first.join-why")}</span>
        </button>
      </div>
      <div className="sr-first-drop">
        <InvitationDrop id="first-run-drop" onRead={props.onJoin} />
      </div>
      <p className="sr-first-more">
        <UnfoldButton onClick={props.onFound} data-testid="first-run-found">
          {t("joining.found")}
        </UnfoldButton>
      </p>
      <p className="sr-first-more">
        <UnfoldButton onClick={props.onRestore} data-testid="first-run-restore">
          {t("first.restore")}
        </UnfoldButton>
      </p>
    </>
  );
}

export function FirstRun(props: { language: string; onLanguage(language: string): void }) {
  const [step, setStep] = useState<"choice" | "set-up" | "join" | "found" | "restore">("choice");
  const [invitation, setInvitation] = useState<Invitation | null>(null);
  const box = useStepFocus(step);
  const join = (given: Invitation | null) => {
    setInvitation(given);
    setStep("join");
  };
  const back = () => setStep("choice");
  return (
    <main className="sr-first" data-testid="first-run">
      <div className="sr-first-top">
        <span className="sr-brand">Sealroad</span>
        <span className="sr-grow" />
        <LanguageChoice language={props.language} onChange={props.onLanguage} />
        <HelpButton />
        <HelpTopic page="first-steps" />
      </div>
      <div className="sr-first-box" ref={box}>
        {step === "choice" && (
          <StartOptions
            onSetUp={() => setStep("set-up")}
            onJoin={join}
            onFound={() => setStep("found")}
            onRestore={() => setStep("restore")}
          />
        )}
        {step === "set-up" && <SetUpForm mode="solo" onBack={back} />}
        {step === "found" && <SetUpForm mode="found" onBack={back} />}
        {step === "join" && <JoinFlow invitation={invitation} onBack={back} />}
        {step === "restore" && <RestoreForm onBack={back} />}
      </div>
    </main>
  );
}
