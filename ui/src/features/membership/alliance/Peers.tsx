// Lists peer nodes with their last contact, and the requests that either side refused.

import type { NetworkPage, PeerLine } from "../../../api/generated";
import { Hint, PlainList, Section, Soft, SoftParagraph, Subline, TableHead } from "../../../components/Blocks";
import { shortId, useLocale } from "../../../shared/format/format";
import { StateChip } from "../../../shared/subject/State";
import { useDurationFormat } from "../../../shared/time/duration";
import { NetworkTable } from "./NetworkTable";

function PeerRow({ peer }: { peer: PeerLine }) {
  const { t } = useLocale();
  const duration = useDurationFormat();
  const waitLabel = peer.standing === "heard" ? "network.next-attempt" : "network.wait";
  return (
    <tr data-testid={`peer-${peer.key}`}>
      <th scope="row">
        {peer.name ?? shortId(peer.key)}
        <small className="sr-mono sr-soft sr-block" title={peer.key}>
          {peer.addresses.join(", ") || t("network.no-address")}
        </small>
      </th>
      <td>{peer.seen === null ? <Soft>{t("network.never")}</Soft> : duration.ago(peer.seen)}</td>
      <td>
        {peer.standing === "heard" ? (
          t("network.not-blocked")
        ) : (
          <StateChip state={peer.standing} title={t("network.points", { count: peer.points })} />
        )}
        {peer.wait > 0 && <Subline>{t(waitLabel, { span: duration.long(peer.wait) })}</Subline>}
      </td>
    </tr>
  );
}

type RefusalCounts = { [key in string]?: number };

/** One line per kind of refusal: which side refused, the peer, the reason and the count. */
function useRefusalLines(page: NetworkPage): string[] {
  const { t, f } = useLocale();
  const lines = (counts: RefusalCounts, key: string, name: string) =>
    Object.entries(counts).map(([code, times = 0]) => {
      const reason = t(`refusals.${code}`, { defaultValue: code });
      return t(key, { name, why: reason, count: times, times: f.number(times) });
    });
  return [
    ...page.peers.flatMap((peer) => {
      const name = peer.name ?? shortId(peer.key);
      return [
        ...lines(peer.refused_by_us, "network.by-us", name),
        ...lines(peer.refused_by_them, "network.by-them", name),
      ];
    }),
    ...lines(page.faults, "network.by-unknown", ""),
  ];
}

export function PeersSection({ page }: { page: NetworkPage }) {
  const { t } = useLocale();
  const refusals = useRefusalLines(page);
  return (
    <>
      <Section title={t("network.peers")} id="peers">
        {page.listen && <Hint>{t("network.listens", { address: page.listen })}</Hint>}
        {page.peers.length === 0 && <SoftParagraph>{t("network.no-peers")}</SoftParagraph>}
        {page.peers.length > 0 && (
          <NetworkTable>
            <TableHead columns={[t("network.peer"), t("network.last-contact"), t("network.stands")]} />
            <tbody>
              {page.peers.map((peer) => (
                <PeerRow key={peer.key} peer={peer} />
              ))}
            </tbody>
          </NetworkTable>
        )}
      </Section>
      <Section title={t("network.refused")} id="refused">
        {refusals.length === 0 && <SoftParagraph>{t("network.nothing-refused")}</SoftParagraph>}
        <PlainList data-testid="refusals">
          {refusals.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </PlainList>
      </Section>
    </>
  );
}
