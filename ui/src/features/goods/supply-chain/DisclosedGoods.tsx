// Shows what validators attest of goods whose records are withheld.

import type { ReactNode } from "react";
import type {
  AttestedGoods,
  AttestedMaterial,
  AttestedNotice,
  AttestedSummary,
  DisclosedGoods,
  Place,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Paragraph, PlainList, Soft, Warning } from "../../../components/Blocks";
import { shortId, useLocale } from "../../../shared/format/format";
import { findTradePlace } from "../../../shared/format/places";
import { TariffCode } from "../../../shared/format/Tariff";
import { StateChip } from "../../../shared/subject/State";
import { currentTime } from "../../../shared/time/clock";
import { LocalTime } from "../../../shared/time/LocalTime";

/** The town where goods were made, if their disclosure names it. */
export function disclosedPlace({ facts }: DisclosedGoods): Place | undefined {
  const locode = facts?.locode;
  return locode ? { name: findTradePlace(locode)?.name.en ?? locode, locode } : undefined;
}

/** The window knows only the main trade places by name; the core knows the others. */
function useNamedPlace(goods: DisclosedGoods): Place | undefined {
  const place = disclosedPlace(goods);
  const locode = place?.locode ?? "";
  const { data } = useCall({ call: "places", text: locode, limit: 12 }, { enabled: place?.name === locode });
  return data?.find((match) => match.place.locode === locode)?.place ?? place;
}

function Material({ material }: { material: AttestedMaterial }) {
  const { t, f } = useLocale();
  const { name, hs, origin } = material;
  return (
    <li>
      {origin && <Soft>{f.country(origin)} · </Soft>}
      {f.local(name) || (hs ? <TariffCode code={hs} /> : t("disclosed.material-unnamed"))}
    </li>
  );
}

type Signers = AttestedSummary["signers"];

function Signer({ party, firms }: { party: string | undefined; firms: Signers }) {
  const { t, f } = useLocale();
  if (!party) return <Soft>{t("badges.undisclosed")}</Soft>;
  return <Soft>{`${t("badges.signed-by")} ${f.local(firms?.[party]) || shortId(party)}`}</Soft>;
}

/** Those of an evidence file, which does not say who vouches for their signers. */
function Approvals({ facts, firms }: { facts: AttestedGoods; firms: Signers }) {
  const { t, f } = useLocale();
  const now = currentTime().toISOString();
  return (
    <PlainList>
      {facts.certificates.map((one) => (
        <li key={one.subject} className="sr-line">
          {one.standard} <Signer party={/did:key:[^:]+/.exec(one.subject)?.[0]} firms={firms} />{" "}
          <Soft>{t("goods.valid-until", { day: f.date(one.valid_until) })}</Soft>
          {(one.revoked || one.valid_until < now) && <StateChip state={one.revoked ? "revoked" : "expired"} />}
        </li>
      ))}
      {facts.inspections.map((one) => (
        <li key={JSON.stringify(one)} className="sr-line">
          <StateChip state={one.outcome} /> {one.certificate?.standard} <Signer party={one.author} firms={firms} />{" "}
          <Soft>{f.eventDay(one.at)}</Soft>
        </li>
      ))}
      <li className="sr-soft">{t("badges.offline")}</li>
    </PlainList>
  );
}

interface DisclosedFactsProps {
  goods: DisclosedGoods;
  maker?: ReactNode;
  /** Follows the maker. */
  more?: Array<[string, ReactNode]>;
  /** Of an evidence file: lists its certificates and inspections. Goods of our ledger have badges instead. */
  signers?: Signers;
}

/** Who made the goods, where and from what. */
export function DisclosedFacts(props: DisclosedFactsProps) {
  const { t, f } = useLocale();
  const { facts, maker } = props.goods;
  const place = useNamedPlace(props.goods);
  if (!facts) return null;
  const materials = facts.materials.map((one) => <Material key={JSON.stringify(one)} material={one} />);
  const isApproved = facts.certificates.length + facts.inspections.length > 0;
  return (
    <>
      {facts.void && <Warning role="status">{t("disclosed.void")}</Warning>}
      <Facts
        items={[
          [t("disclosed.maker"), props.maker ?? f.local(maker)],
          ...(props.more ?? []),
          [t("disclosed.place"), place && f.town(place)],
          [t("goods.made-on"), facts.at && <LocalTime key="at" time={facts.at} place={place} />],
          [t("stock.counted-on"), facts.counted && <LocalTime key="counted" time={facts.counted} place={place} />],
          [t("disclosed.origin"), facts.origin && f.country(facts.origin)],
          [t("disclosed.materials"), materials.length > 0 && <PlainList key="m">{materials}</PlainList>],
          [t("fields.description"), f.local(facts.description)],
          [
            t("disclosed.certificates"),
            props.signers && isApproved && <Approvals key="a" facts={facts} firms={props.signers} />,
          ],
          [t("disclosed.withheld"), <Soft key="w">{t("disclosed.withheld-what")}</Soft>],
        ]}
      />
    </>
  );
}

/** Revocations, voidings and corrections. Recalls have banners of their own. */
export function Notices({ notices }: { notices: AttestedNotice[] }) {
  const { t, f } = useLocale();
  const others = notices.filter(({ kind }) => kind !== "recall");
  return others.map((notice) => {
    const { kind, hidden, since, standard } = notice;
    const origin = notice.corrects === "origin" ? "-origin" : "";
    const Line = kind === "correction" ? Paragraph : Warning;
    return (
      <Line key={JSON.stringify(notice)}>
        {t(`disclosed.notice.${kind}${origin}${hidden ? "-hidden" : ""}`, { day: f.date(since), standard })}
      </Line>
    );
  });
}
