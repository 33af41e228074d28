// The tour's bar above the page: what the scene shows, and the buttons that move on. None waits for the ledger.

import { Button, Loader } from "@mantine/core";
import { IconArrowRight } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { errorMessage } from "../../../api/errors";
import { resetQueriesForParty, useCallMutation } from "../../../api/hooks";
import { UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { parseRoute, replaceRoute, routeUrl, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { FIRMS, SCENES, type Scene, STOP_COUNT, type View } from "./scenes";
import type { Tour } from "./useTour";

/** Keeps a section at the top while the page around it loads, until the user takes over. */
function useScrollTo(section: string | undefined, view: View | undefined) {
  useEffect(() => {
    const page = document.getElementById("page");
    if (!section || !view || !page) return;
    const scroll = () => page.querySelector(`[data-testid="${section}"]`)?.scrollIntoView?.({ block: "start" });
    const observer = new MutationObserver(scroll);
    const inputs = ["wheel", "pointerdown", "keydown"];
    const stop = () => {
      observer.disconnect();
      for (const input of inputs) window.removeEventListener(input, stop);
    };
    observer.observe(page, { childList: true, subtree: true });
    for (const input of inputs) window.addEventListener(input, stop);
    scroll();
    return stop;
  }, [section, view]);
}

function SceneText({ scene, tour }: { scene: Scene; tour: Tour }) {
  const { t, f } = useLocale();
  const firm = useSession().shoes[FIRMS[scene.firm]];
  const refusal = tour.view?.refusal;
  return (
    <div className="sr-tour-text" aria-live="polite">
      <div className="sr-tour-head">
        {scene.stop && (
          <span className="sr-tour-count">{t("tour.count", { stop: scene.stop, total: STOP_COUNT })}</span>
        )}
        <strong>{t(`tour.title.${scene.name}`)}</strong>
        <small title={f.local(firm?.profile.name)}>{t(`tour.as.${scene.firm}`)}</small>
      </div>
      <p>{t(`tour.text.${scene.name}`)}</p>
      {refusal && <p data-testid="tour-refusal">{t("tour.refused", { reason: errorMessage(t, refusal) })}</p>}
    </div>
  );
}

export function TourBar({ scene, tour }: { scene: Scene; tour: Tour }) {
  const { t } = useLocale();
  const client = useQueryClient();
  const { parts } = useRoute();
  const leave = useCallMutation<"leave-sample">((session) => {
    tour.show(undefined);
    resetQueriesForParty(client, session);
    replaceRoute([], { start: "set-up" });
  });
  useScrollTo(scene.section, tour.view);
  const previous = SCENES[SCENES.indexOf(scene) - 1];
  const next = SCENES[SCENES.indexOf(scene) + 1];
  const isOnPage = tour.view !== undefined && routeUrl(parseRoute(tour.view.url).parts) === routeUrl(parts);
  const error = tour.error ?? leave.error;
  return (
    <section
      className="sr-tour"
      aria-label={t("tour.label")}
      aria-busy={tour.isBusy}
      data-testid="tour"
      data-stop={scene.name}
    >
      <SceneText scene={scene} tour={tour} />
      <div className="sr-tour-controls">
        <Button variant="default" disabled={!previous} onClick={() => tour.show(previous)} data-testid="tour-back">
          {t("common.back")}
        </Button>
        {next ? (
          <Button
            rightSection={tour.isBusy ? <Loader size={16} color="currentColor" /> : <IconArrowRight size={16} />}
            onClick={() => tour.show(next)}
            data-testid="tour-next"
          >
            {t([`tour.do.${next.name}`, "tour.next"])}
          </Button>
        ) : (
          <Button
            loading={tour.isBusy || leave.isPending}
            // A double click on the button that was here must not delete the sample.
            onClick={(event) => event.detail < 2 && leave.mutate({ call: "leave-sample" })}
            data-testid="tour-set-up"
          >
            {t("first.set-up")}
          </Button>
        )}
        <div className="sr-tour-links">
          {next && !isOnPage && !tour.isBusy && (
            <UnfoldButton onClick={() => tour.show(scene)} data-testid="tour-return">
              {t("tour.return")}
            </UnfoldButton>
          )}
          <UnfoldButton onClick={tour.close} data-testid="tour-skip">
            {t(next ? "tour.skip" : "tour.explore")}
          </UnfoldButton>
        </div>
      </div>
      {error && <p role="alert">{errorMessage(t, error)}</p>}
    </section>
  );
}
