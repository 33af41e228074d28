// The position in the tour, which outlasts a reload, and the change of company and page that follows it.

import { type QueryClient, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { asUserError } from "../../../api/errors";
import type { Session, UserError } from "../../../api/generated";
import { resetQueriesForParty } from "../../../api/hooks";
import { call } from "../../../api/host";
import { useSession } from "../../../shared/session/session";
import { FIRMS, type Firm, LAST_SCENE, SCENES, type Scene, type View } from "./scenes";

const partyOf = (session: Session, firm: Firm) => session.shoes[FIRMS[firm]]?.party ?? "";

/** Each sample has keys of its own, so a new one does not inherit the position. */
const storageKey = (session: Session) => `sealroad-tour-${partyOf(session, "exporter")}`;

/** Makes the sample open at this scene; without one, it opens without the tour. */
export function storeScene(session: Session, scene: Scene | undefined): void {
  if (scene) localStorage.setItem(storageKey(session), scene.name);
  else localStorage.removeItem(storageKey(session));
}

const TOUR_STARTED = "sealroad-tour-started";

/** The sample may be on screen already: the core announces its session before `load-sample` answers. */
export function startTour(session: Session): void {
  storeScene(session, SCENES[0]);
  window.dispatchEvent(new Event(TOUR_STARTED));
}

async function prepareScene(client: QueryClient, scene: Scene): Promise<View> {
  const before = await call({ call: "session" });
  let session = before;
  const actAs = async (firm: Firm) => {
    const party = partyOf(session, firm);
    if (party !== session.party) session = await call({ call: "step-into", party });
  };
  const subject = (type: string, number: string) => `${type}:${partyOf(session, "exporter")}:${number}`;
  try {
    const view = await scene.prepare({ subject, actAs });
    await actAs(scene.firm);
    return view;
  } finally {
    if (session !== before) resetQueriesForParty(client, session);
  }
}

/** A request to show a scene. Asking for the same scene again makes a new one. */
interface Visit {
  scene: Scene;
  closesTour?: boolean;
}

function storedVisit(key: string): Visit | undefined {
  const scene = SCENES.find(({ name }) => name === localStorage.getItem(key));
  return scene && { scene };
}

export interface Tour {
  /** Undefined while the tour is closed. */
  scene: Scene | undefined;
  view: View | undefined;
  error: UserError | undefined;
  isBusy: boolean;
  show(scene: Scene | undefined): void;
  close(): void;
}

export function useTour(): Tour {
  const session = useSession();
  const client = useQueryClient();
  const key = storageKey(session);
  const [visit, setVisit] = useState(() => storedVisit(key));
  useEffect(() => {
    const resume = () => setVisit((current) => current ?? storedVisit(key));
    resume();
    window.addEventListener(TOUR_STARTED, resume);
    return () => window.removeEventListener(TOUR_STARTED, resume);
  }, [key]);
  const [finished, setFinished] = useState<{ visit: Visit; view?: View; error?: UserError }>();
  const queue = useRef(Promise.resolve());
  useEffect(() => {
    if (!visit) return;
    let isWanted = true;
    // One at a time, or a scene would sign as the company of the next.
    queue.current = queue.current.then(async () => {
      if (!isWanted) return;
      try {
        const view = await prepareScene(client, visit.scene);
        if (isWanted) window.location.hash = view.url;
        setFinished({ visit, view });
      } catch (problem) {
        setFinished({ visit, error: asUserError(problem) });
      }
    });
    return () => {
      isWanted = false;
    };
  }, [visit, client]);
  const outcome = finished?.visit === visit ? finished : undefined;
  return {
    scene: visit?.closesTour ? undefined : visit?.scene,
    view: outcome?.view,
    error: outcome?.error,
    isBusy: visit !== undefined && !outcome,
    show(scene) {
      storeScene(session, scene);
      setVisit(scene && { scene });
    },
    close() {
      storeScene(session, undefined);
      setVisit({ scene: LAST_SCENE, closesTour: true });
    },
  };
}
