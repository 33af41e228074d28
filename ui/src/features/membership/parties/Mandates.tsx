// Lists the keys authorised to sign for a company.

import { useTranslation } from "react-i18next";
import type { MandateView } from "../../../api/generated";
import { Soft } from "../../../components/Blocks";
import { useFormats } from "../../../shared/format/format";
import { StateChip } from "../../../shared/subject/State";

/** One line per mandate, with its scope, expiry and revocation. */
export function MandateList(props: { mandates: MandateView[]; inUse?: string | null }) {
  const { t, i18n } = useTranslation();
  const f = useFormats();
  const kindLabel = (k: string) => (i18n.exists(`mandates.${k}`) ? t(`mandates.${k}`) : t(`kinds.${k}`, k));
  return (
    <ul className="sr-plain sr-mandates" data-testid="mandates">
      {props.mandates.map((m) => (
        <li key={m.key + m.from} className="sr-mandate">
          <strong>{m.label || (m.holder ? t(`values.holder.${m.holder}`) : t("parties.root-key"))}</strong>
          {m.key === props.inUse && <StateChip state="in-use" />}
          {m.holder && m.label && <Soft>{t(`values.holder.${m.holder}`)}</Soft>}
          <span>{m.kinds.map(kindLabel).join(", ")}</span>
          {m.until && <Soft>{t("parties.until", { time: f.time(m.until) })}</Soft>}
          {m.revoked !== null && <StateChip state="revoked" title={t("parties.revoked", { height: m.revoked })} />}
          {m.suspected_since && <Soft>{t("parties.suspected", { time: f.time(m.suspected_since) })}</Soft>}
          <span className="sr-mono sr-soft sr-mandate-key">{m.key}</span>
        </li>
      ))}
    </ul>
  );
}
