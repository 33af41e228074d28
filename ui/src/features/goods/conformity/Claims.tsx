// The suppliers' declarations of a product, or of a lot and its inputs, with the gaps and the ways to a buyer.

import { Menu } from "@mantine/core";
import { useState } from "react";
import type * as G from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Link, QuietButton, SecondaryButton, Subline } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { idOf, joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { useMayChange } from "./Certificates";
import { ClaimDialog } from "./ClaimDialog";

const KINDS: G.SupplierClaimKind[] = ["plots", "emissions", "packaging"];
/** A supplier's mail arrives without a change to the ledger. */
const POLL_MS = 10_000;

function useFiguresText() {
  const { t, f } = useLocale();
  const label = (name: string) => t(`supplier-claims.${name}`);
  const number = (text: string) =>
    f.digits({ value: Number(text.replace(".", "")), scale: text.split(".")[1]?.length ?? 0 });
  const declared = (name: string, holds: boolean) => (holds ? label(name) : f.pair(label(name), label("no")));
  const part = ({ material, grams, recycled_percent: share }: G.PackagingPart) =>
    `${label(`materials.${material}`)} ${number(grams)} g${share ? ` (${t("supplier-claims.recycled", { value: number(share) })})` : ""}`;
  return (one: G.SupplierFigures): string => {
    if (one.kind === "packaging")
      return joinParts(...one.parts.map(part), declared("within_limits", one.within_limits));
    if (one.kind === "plots") {
      const count = t("supplier-claims.plots", { count: one.count });
      return joinParts(count, f.country(one.country), declared("deforestation_free", one.deforestation_free));
    }
    const indirect = one.indirect && f.pair(label("indirect"), number(one.indirect));
    return joinParts(
      f.pair(label("direct"), number(one.direct)),
      indirect,
      one.default_values && label("default_values"),
    );
  };
}

/** The kind of a declaration, and whose it is unless it is of the page's goods. */
function Heading({ kind, goods, subject }: { kind: G.SupplierClaimKind; goods: G.ClaimedGoods; subject: string }) {
  const { t, f } = useLocale();
  const name = f.local(goods.name) || (goods.hs && `HS ${goods.hs}`);
  const title = t(`supplier-claims.kinds.${kind}`);
  if (goods.subject === subject) return title;
  if (!goods.subject) return joinParts(title, name, t("supplier-claims.behind", { number: goods.number }));
  return (
    <>
      {title} · <Link href={subjectUrl(goods.subject)}>{`${name ?? ""} ${goods.number}`}</Link>
    </>
  );
}

function ToBuyer({ subject, claims }: { subject: string; claims: G.SupplierClaims }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const file = useCallMutation<"supplier-claims-export">(({ name, content }) => saveFile(name, content));
  const send = useRefreshingMutation<"supplier-claims-send">();
  const formats: G.SupplierClaimsFormat[] = claims.lines.some((line) => line.details?.plots)
    ? ["xlsx", "geojson"]
    : ["xlsx"];
  return (
    <>
      <ButtonRow style={{ marginTop: 8 }}>
        {formats.map((format) => (
          <SecondaryButton
            key={format}
            onClick={() => file.mutate({ call: "supplier-claims-export", subject, format, language: f.language })}
            data-testid={`claims-${format}`}
          >
            {t(`supplier-claims.export-${format}`)}
          </SecondaryButton>
        ))}
        {claims.customers.map(({ party, name, sent }) => (
          <SecondaryButton
            key={party}
            disabled={sent || locked || send.isPending}
            onClick={() => send.mutate({ call: "supplier-claims-send", lot: subject, to: party })}
          >
            {t(sent ? "supplier-claims.sent" : "supplier-claims.send", { name: f.local(name) })}
          </SecondaryButton>
        ))}
      </ButtonRow>
      {claims.lines.some((line) => line.details) && <Hint>{t("supplier-claims.export-why")}</Hint>}
      <ErrorBanner error={file.error ?? send.error} />
    </>
  );
}

interface EntriesProps {
  subject: string;
  claims: G.SupplierClaims;
  edit?(kind: G.SupplierClaimKind): void;
}

function Entries({ subject, claims, edit }: EntriesProps) {
  const { t } = useLocale();
  const figuresText = useFiguresText();
  const button = (goods: G.ClaimedGoods, kind: G.SupplierClaimKind, label: string) =>
    edit &&
    goods.subject === subject && (
      <QuietButton size="compact-xs" onClick={() => edit(kind)} data-testid={`claim-edit-${kind}`}>
        {t(label)}
      </QuietButton>
    );
  return (
    <ul className="sr-plain sr-entries">
      {claims.lines.flatMap(({ goods, figures, details }, n) =>
        figures.map((one) => {
          const name = details?.[one.kind]?.declared_by;
          return (
            <li key={`${n}${one.kind}`} data-testid="claim">
              <div>
                <Heading kind={one.kind} {...{ goods, subject }} />
                <Subline>{joinParts(figuresText(one), name && t("supplier-claims.by", { name }))}</Subline>
              </div>
              {button(goods, one.kind, "conformity.edit")}
            </li>
          );
        }),
      )}
      {claims.gaps.map(({ goods, kind, unsent }, n) => (
        <li key={n} data-testid="claim-gap">
          <div>
            <Heading {...{ kind, goods, subject }} />
            <small className="sr-block sr-attention">
              {t(unsent ? "supplier-claims.unsent" : "supplier-claims.missing")}
              {goods.is_input && !goods.hs && ` · ${t("supplier-claims.no-hs")}`}
            </small>
          </div>
          {button(goods, kind, "conformity.add-short")}
        </li>
      ))}
    </ul>
  );
}

export function ClaimsSection({ detail }: { detail: G.Detail }) {
  const { t, f } = useLocale();
  const { view, names, row } = detail;
  const { subject } = row;
  const [kind, setKind] = useState<G.SupplierClaimKind | null>(null);
  const { data: claims } = useCall(
    { call: "supplier-claims", subject },
    useSession().shared ? { pollMs: POLL_MS } : {},
  );
  const edit = useMayChange(subject) && row.type !== "item" ? setKind : undefined;
  if (!claims || (!edit && claims.lines.length + claims.gaps.length === 0)) return null;
  const stored = claims.lines.find((line) => line.goods.subject === subject)?.details;
  const supplier = view.type === "lot" && view.maker ? nameOf(idOf(view.maker), names, f.language) : "";
  const add = edit && (
    <Menu position="bottom-end">
      <Menu.Target>
        <SecondaryButton data-testid="claim-add">{t("supplier-claims.add")}</SecondaryButton>
      </Menu.Target>
      <Menu.Dropdown>
        {KINDS.map((one) => (
          <Menu.Item key={one} onClick={() => edit(one)} data-testid={`claim-add-${one}`}>
            {t(`supplier-claims.kinds.${one}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
  return (
    <OptionalSection
      isEmpty={claims.lines.length + claims.gaps.length === 0}
      title={t("supplier-claims.title")}
      id="supplier-claims"
      actions={add}
    >
      <Entries {...{ subject, claims, edit }} />
      {claims.lines.length > 0 && <ToBuyer {...{ subject, claims }} />}
      {kind && <ClaimDialog {...{ subject, kind, stored, supplier }} close={() => setKind(null)} />}
    </OptionalSection>
  );
}
