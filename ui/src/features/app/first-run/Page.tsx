// The first-run screen: what Sealroad is, and the ways to begin.

import { Loader } from "@mantine/core";
import { useWindowEvent } from "@mantine/hooks";
import { IconAffiliate, IconBuildingFactory2, IconCompass, IconLink, IconShieldCheck } from "@tabler/icons-react";
import { type ReactNode, Suspense, useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../../../api/hooks";
import { Lead, UnfoldButton } from "../../../components/Blocks";
import { FileDrop } from "../../../components/FileDrop";
import { useStepFocus } from "../../../components/focus";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { LanguageChoice } from "../../../shared/inputs/LanguageChoice";
import { HelpButton, HelpTopic } from "../../../shared/navigation/help";
import { useRoute } from "../../../shared/navigation/route";
import { hasPartnerLink } from "../../membership/parties/connections/link";
import { startTour } from "../sample/useTour";
import { SYSTEMS } from "../systems";
import { type Invitation, readInvitation } from "./invitation";
import { JoinFlow } from "./Join";
import { RestoreForm } from "./Restore";
import { SetUpForm, useEnterLedger } from "./SetUp";

type Step = "choice" | "set-up" | "connect" | "verify" | "join" | "found" | "restore";

function Introduction() {
  const { t } = useTranslation();
  return (
    <>
      <h1 tabIndex={-1}>{t("first.title")}</h1>
      <Lead>{t("first.lead")}</Lead>
      <dl className="sr-systems">
        {SYSTEMS.map((system) => (
          <div key={system}>
            <dt>{t(`systems.${system}`)}</dt>
            <dd>{t(`first.system.${system}`)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

interface ChoiceProps {
  id: string;
  Icon: typeof IconCompass;
  title: string;
  text: string;
  isLoading?: boolean;
  disabled: boolean;
  choose(): void;
}

function Choice({ id, Icon, title, text, isLoading, disabled, choose }: ChoiceProps) {
  return (
    <button type="button" className="sr-choice" disabled={disabled} onClick={choose} data-testid={`first-run-${id}`}>
      {isLoading ? <Loader size={28} /> : <Icon size={28} stroke={1.5} aria-hidden="true" />}
      <strong>{title}</strong>
      <span>{text}</span>
    </button>
  );
}

function StartOptions(props: { onStep(step: Step): void; onJoin(): void; onFile(file: File): void }) {
  const { t } = useTranslation();
  const enter = useEnterLedger();
  const sample = useCallMutation<"load-sample">((session) => {
    startTour(session);
    return enter(session);
  });
  const choices = [
    {
      id: "sample",
      Icon: IconCompass,
      title: t("first.sample"),
      text: t(sample.isPending ? "first.sample-loading" : "first.sample-why"),
      isLoading: sample.isPending,
      choose: () => sample.mutate({ call: "load-sample", full: true }),
    },
    {
      id: "setup",
      Icon: IconBuildingFactory2,
      title: t("first.set-up"),
      text: t("first.set-up-why"),
      choose: () => props.onStep("set-up"),
    },
    {
      id: "connect",
      Icon: IconLink,
      title: t("connections.connect"),
      text: t("connections.first-why"),
      choose: () => props.onStep("connect"),
    },
    {
      id: "verify",
      Icon: IconShieldCheck,
      title: t("search.verify"),
      text: t("first.verify-why"),
      choose: () => props.onStep("verify"),
    },
    { id: "join", Icon: IconAffiliate, title: t("first.join"), text: t("first.join-why"), choose: props.onJoin },
  ];
  return (
    <>
      <ErrorBanner error={sample.error} />
      <div className="sr-choices">
        {choices.map((choice) => (
          <Choice key={choice.id} {...choice} disabled={sample.isPending} />
        ))}
      </div>
      <div className="sr-first-drop">
        <FileDrop
          id="first-run-drop"
          title={t("first.drop-any")}
          button={t("first.choose")}
          isCompact
          onFile={props.onFile}
        />
      </div>
      <div className="sr-first-links">
        <UnfoldButton onClick={() => props.onStep("found")} data-testid="first-run-found">
          {t("joining.found")}
        </UnfoldButton>
        <UnfoldButton onClick={() => props.onStep("restore")} data-testid="first-run-restore">
          {t("first.restore")}
        </UnfoldButton>
      </div>
    </>
  );
}

export function FirstRun(props: {
  onLanguage(language: string): void;
  verification(file: File | undefined): ReactNode;
}) {
  const { t } = useTranslation();
  const { query } = useRoute();
  const [step, setStep] = useState<Step>(query.get("start") === "set-up" ? "set-up" : "choice");
  const [invitation, setInvitation] = useState<Invitation | null>(null);
  const [dropped, setDropped] = useState<File>();
  const [link, setLink] = useState("");
  const box = useStepFocus(step);
  const join = (given: Invitation | null) => {
    setInvitation(given);
    setStep("join");
  };
  useWindowEvent("paste", async ({ clipboardData }) => {
    const text = step === "choice" ? (clipboardData?.getData("text") ?? "") : "";
    setLink(hasPartnerLink(text) ? text : link);
    if (hasPartnerLink(text)) return setStep("connect");
    const found = await readInvitation(new Blob([text]));
    if (found) join(found);
  });
  const read = async (file: File) => {
    const found = await readInvitation(file);
    if (found) return join(found);
    setDropped(file);
    setStep("verify");
  };
  const back = () => {
    setDropped(undefined);
    setStep("choice");
  };
  return (
    <main className="sr-first" data-testid="first-run">
      <div className="sr-first-top">
        <span className="sr-brand">Sealroad</span>
        <span className="sr-grow" />
        <LanguageChoice onChange={props.onLanguage} />
        <HelpButton />
        <HelpTopic page={step === "connect" ? "partners" : "setup"} />
      </div>
      <div className="sr-first-box" data-step={step} ref={box}>
        {step === "choice" && <Introduction />}
        {step === "choice" && <StartOptions onStep={setStep} onJoin={() => join(null)} onFile={read} />}
        {step === "verify" && (
          <>
            <UnfoldButton onClick={back} data-testid="verify-back">
              {t("common.back")}
            </UnfoldButton>
            <Suspense>{props.verification(dropped)}</Suspense>
          </>
        )}
        {step === "set-up" && <SetUpForm mode="solo" onBack={back} />}
        {step === "connect" && <SetUpForm mode="connect" link={link} onBack={back} />}
        {step === "found" && <SetUpForm mode="found" onBack={back} />}
        {step === "join" && <JoinFlow invitation={invitation} onBack={back} />}
        {step === "restore" && <RestoreForm onBack={back} />}
      </div>
    </main>
  );
}
