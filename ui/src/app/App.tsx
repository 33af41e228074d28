// The root component: providers, theme, language, and the switch between first run and the main frame.

// All stylesheets are imported here in a fixed order, so that the cascade does not depend on which page loads first.
import { LoadingSkeleton, QueryError } from "../shared/errors/CallStatus";
import "./mantine.css";
import "@fontsource-variable/inter";
import "./app.css";
import "./pages.css";
import "./import-scan.css";
import "./reflow.css";
import "../components/components.css";
import "../components/pageHead.css";
import "../shared/shared.css";
import "../features/membership/parties/keys/keys.css";
import "../features/trade/contracts/contracts.css";
import "../features/trade/marketplace/market.css";
import "../features/finance/credit/credit.css";
import "../features/trade/sales/orders.css";
import "../shared/subject/conversation.css";
import "../features/customs/cases/customs.css";
import "../components/drawings.css";
import "../features/membership/direct-exchange/direct-exchange.css";
import "../features/membership/alliance/network.css";
import "../features/app/sample/tour.css";
import { MantineProvider, useMantineColorScheme } from "@mantine/core";
import { type QueryClient, QueryClientProvider, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Settings } from "../api/generated";
import { useCall, useCallMutation, useCoreEvents } from "../api/hooks";
import { isTauri } from "../api/host";
import { VerifyPage } from "../features/goods/verify";
import { RepairSummary, useRepairResult } from "../shared/backup/Repair";
import { ErrorBoundary } from "../shared/errors/ErrorBoundary";
import { lazyComponent } from "../shared/navigation/feature";
import { PartsContext } from "../shared/navigation/parts";
import { SessionProvider } from "../shared/session/session";
import { SigningProvider } from "../shared/signing/signing";
import { useWithoutBrowserDefaults } from "./browserDefaults";
import { ClosingScreen } from "./ClosingScreen";
import { Frame } from "./Frame";
import { PARTS } from "./features";
import { HelpProvider } from "./help/HelpProvider";
import { i18next, LANGUAGES, type Language, languageFor, loadLanguage } from "./i18n";
import "./inputMethod";
import { LockGate } from "./LockGate";
import { OversizedFileDialog } from "./OversizedFileDialog";
import { Pages } from "./Pages";
import { cssVariablesResolver, theme } from "./theme";

// Loaded lazily, since a firm sees it only once.
const FirstRun = lazyComponent(async () => (await import("../features/app/first-run/Page")).FirstRun);

const wholeWindow = (content: ReactNode) => (
  <main className="sr-first">
    <div className="sr-first-box">{content}</div>
  </main>
);

function useSettings() {
  const client = useQueryClient();
  const request = { call: "settings", window_language: languageFor("system") } as const;
  const query = useCall(request);
  const mutation = useCallMutation<"change-settings">((settings) =>
    client.setQueryData(["settings", request], settings),
  );
  const settings = mutation.variables && mutation.isPending ? mutation.variables.settings : query.data;
  const change = (next: Settings) => mutation.mutate({ call: "change-settings", settings: next });
  return { settings: settings ?? { language: "system", scheme: "system", sounds: true }, change };
}

function AppContent({ frame: Shell }: { frame: typeof Frame }) {
  const { i18n } = useTranslation();
  const { setColorScheme } = useMantineColorScheme();
  const session = useCall({ call: "session" });
  const repairResult = useRepairResult();
  const { settings, change } = useSettings();
  useCoreEvents();
  // A locked window changes no setting, so a language that is chosen there lasts until it is unlocked.
  const [lockLanguage, setLockLanguage] = useState<string>();
  if (lockLanguage && !session.data?.protection?.concealed) setLockLanguage(undefined);
  const language = languageFor(lockLanguage ?? settings.language);
  useEffect(() => {
    let active = true;
    loadLanguage(language).then(() => {
      if (!active) return;
      i18next.changeLanguage(language);
      document.documentElement.lang = LANGUAGES[language];
    });
    return () => {
      active = false;
    };
  }, [language]);
  useEffect(
    () => setColorScheme(settings.scheme === "light" || settings.scheme === "dark" ? settings.scheme : "auto"),
    [settings.scheme, setColorScheme],
  );
  const setLanguage = (next: string) => change({ ...settings, language: next });
  if (repairResult) return wholeWindow(<RepairSummary result={repairResult} />);
  if (session.isError) return wholeWindow(<QueryError query={session} />);
  if (!session.data) return <LoadingSkeleton />;
  const current = i18n.language as Language;
  if (session.data.stage === "first-run") {
    return (
      <Suspense fallback={null}>
        <FirstRun
          onLanguage={setLanguage}
          verification={(file) => (
            <SessionProvider session={session.data}>
              <VerifyPage code={null} file={file} />
            </SessionProvider>
          )}
        />
      </Suspense>
    );
  }
  return (
    <LockGate session={session.data} onLanguage={setLockLanguage}>
      {(shown) => (
        <SessionProvider session={shown}>
          <SigningProvider>
            <Shell language={current} onLanguage={setLanguage} settings={settings} onSettings={change}>
              <Pages settings={settings} onSettings={change} />
            </Shell>
          </SigningProvider>
        </SessionProvider>
      )}
    </LockGate>
  );
}

interface AppProps {
  client: QueryClient;
  env?: "test" | "default";
  /** What surrounds the pages. The tests of a page leave out the navigation. */
  frame?: typeof Frame;
}

export function App(props: AppProps) {
  useWithoutBrowserDefaults();
  // Tests load no CSS that could use Mantine's generated sheets, and would parse them on every mount.
  const hasStyles = props.env !== "test";
  return (
    <QueryClientProvider client={props.client}>
      <MantineProvider
        theme={theme}
        cssVariablesResolver={cssVariablesResolver}
        defaultColorScheme="auto"
        env={props.env}
        withCssVariables={hasStyles}
        withGlobalClasses={hasStyles}
      >
        <ErrorBoundary frame={wholeWindow} onRetry={() => window.location.reload()}>
          <HelpProvider>
            <PartsContext value={PARTS}>
              <AppContent frame={props.frame ?? Frame} />
            </PartsContext>
            <OversizedFileDialog />
          </HelpProvider>
        </ErrorBoundary>
        {isTauri() && <ClosingScreen />}
      </MantineProvider>
    </QueryClientProvider>
  );
}
