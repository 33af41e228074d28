// Warns of names that an English or German letter or label would print in Chinese.

import type { LocalText } from "../../../api/generated";
import { Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

const MAX_NAMED = 3;

function isOnlyChinese(name: LocalText): boolean {
  const translated = name.en ?? name.de;
  return /\p{Script=Han}/u.test(translated ?? name.zh ?? "") && !/[a-z]/i.test(translated ?? "");
}

/** Checks our own name and those of the goods. */
export function ChineseNames({ goods }: { goods: Array<LocalText | undefined> }) {
  const { t, f } = useLocale();
  const all = [useSession().party_view?.profile.name, ...goods];
  const names = new Set(all.flatMap((name) => (name && isOnlyChinese(name) ? f.local(name) : [])));
  if (names.size === 0) return null;
  return (
    <Warning data-testid="chinese-names">
      {t("papers.chinese-names", { names: f.list([...names].slice(0, MAX_NAMED)) })}
    </Warning>
  );
}
