// Lists which party has to act next on a subject, one line per action, ours first.

import { IconArrowRight, IconHourglass } from "@tabler/icons-react";
import type { Detail } from "../../api/generated";
import { Soft } from "../../components/Blocks";
import { idOf, nameOf, useLocale } from "../format/format";
import { useSession } from "../session/session";

export function AwaitingAction(props: { detail: Detail }) {
  const { t, f } = useLocale();
  const { party, locked } = useSession();
  const { owed = [], names, row } = props.detail;
  const isOwnAction = (one: (typeof owed)[number]) => idOf(one.by) === party;
  const sorted = [...owed].sort((a, b) => Number(isOwnAction(b)) - Number(isOwnAction(a)));
  if (!sorted.length) return null;
  return (
    <ul className="sr-plain sr-turn" data-testid="turn">
      {sorted.map((one, n) => {
        const isOwn = isOwnAction(one);
        const StatusIcon = isOwn ? IconArrowRight : IconHourglass;
        return (
          <li key={n} className={isOwn ? "sr-turn-ours" : undefined} data-testid={`turn-${one.kind}`}>
            <StatusIcon size={16} aria-hidden="true" />
            <span>
              {isOwn ? t("turn.ours") : t("turn.theirs", { name: nameOf(idOf(one.by), names, f.language) })}{" "}
              <strong>{t([`turn.${one.kind}.${row.status}`, `turn.${one.kind}`, `actions.${one.kind}`])}</strong>
              {one.until && <Soft> · {t("turn.until", { time: f.zoned(one.until) })}</Soft>}
              {isOwn && locked && <Soft> · {t("turn.locked")}</Soft>}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
