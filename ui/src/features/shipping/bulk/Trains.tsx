// The trains and voyages with open shipments, below the board. Each filters the list and offers its next step.

import { useState } from "react";
import type { ListQuery, Train, TrainRun } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Soft } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { replaceRoute, useRoute } from "../../../shared/navigation/route";
import { useTimeZone } from "../../../shared/time/LocalTime";
import type { ActionName } from "./actions";
import { ActionButtons } from "./BulkActions";
import { BulkDialog } from "./BulkDialog";
import "./bulk.css";

const TOWNS_SHOWN = 2;
/** The core reads every shipment of the runs on a page. */
const PAGE_SIZE = 8;

function TrainCard({ train, open }: { train: Train; open(name: ActionName): void }) {
  const { t, f } = useLocale();
  const { query } = useRoute();
  const { conveyance, day } = train.run;
  const run = day ?? "none";
  const isShown = query.get("conveyance") === conveyance && query.get("run") === run;
  const count = (name: "late" | "held" | "rolled") =>
    !!train[name] && t(`trains.${name}`, { number: f.number(train[name] ?? 0) });
  const { stop } = train;
  const zone = useTimeZone(train.destinations[0]);
  const position = stop && t("trains.at", { number: f.number(stop[1]), place: f.localPart(f.local(stop[0])) });
  const towns = [...new Set(train.destinations.map(f.town))];
  const more = towns.length > TOWNS_SHOWN ? ` +${towns.length - TOWNS_SHOWN}` : "";
  const route = [f.town(train.origin), towns.slice(0, TOWNS_SHOWN).join(" / ") + more].filter(Boolean).join(" → ");
  return (
    <li className="sr-train" data-testid={`train-${conveyance}`}>
      <button
        type="button"
        aria-pressed={isShown}
        onClick={() => replaceRoute(["shipments"], isShown ? {} : { conveyance, run })}
        data-testid="train-filter"
      >
        <span>
          <strong>{conveyance}</strong> {joinParts(t("bulk.shipments", { count: train.shipments }), position)}{" "}
          <span className="sr-bulk-warning">{joinParts(count("late"), count("held"), count("rolled"))}</span>
        </span>
        <Soft>
          {joinParts(day && f.shortDate(day), route, train.eta && t("trains.eta", { time: f.zoned(train.eta, zone) }))}
        </Soft>
      </button>
      <div>
        <ActionButtons
          first={train.next === "deliver" ? [train.next] : [train.next, "eta"]}
          without={train.next === "depart" ? ["restore"] : ["restore", "cancel"]}
          id="train"
          size="compact-xs"
          open={open}
        />
      </div>
    </li>
  );
}

export function Trains({ query }: { query: ListQuery }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const isFiltered = query.text || query.filter || query.period || !["open", "all"].includes(query.chip);
  const request = { call: "train-page", offset, limit: PAGE_SIZE, query: isFiltered ? query : undefined } as const;
  const page = useCall(request, { keepPrevious: true }).data;
  const { trains, total } = page ?? { trains: [], total: 0 };
  if (offset > 0 && offset >= total) setOffset(offset - PAGE_SIZE);
  // The dialog is kept here, because a departure on another day moves the shipments to another card.
  const [opened, setOpened] = useState<{ name: ActionName; train: TrainRun } | null>(null);
  return (
    <>
      {trains.length > 0 && (
        <ul className="sr-trains" aria-label={t("trains.title")} data-testid="trains">
          {trains.map((train) => (
            <TrainCard
              key={JSON.stringify(train.run)}
              train={train}
              open={(name) => setOpened({ name, train: train.run })}
            />
          ))}
        </ul>
      )}
      <Pager offset={offset} size={PAGE_SIZE} total={total} onTurn={setOffset} />
      {opened && <BulkDialog name={opened.name} target={{ train: opened.train }} onClose={() => setOpened(null)} />}
    </>
  );
}
