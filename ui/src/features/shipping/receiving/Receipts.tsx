// Shows the receipts and repacked pallets of a shipment, and leads to the page that counts its packages.

import type { Detail, GoodsReceipt, ShipmentView } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Digits, Facts, Link, Paragraph, PlainList, Section, Subline } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { NoteFiles } from "../../../shared/files/Documents";
import { openPrefilled } from "../../../shared/form/open";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { ProofLink } from "../../../shared/inputs/controls";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";

/** Marks listed in one place; the rest are only counted. */
const MAX_MARKS_SHOWN = 24;

export const countUrl = (shipment: string, repack = false): string =>
  routeUrl(["scan"], { shipment, repack: repack ? "1" : null });

function listMarks(marks: string[]): string {
  const more = marks.length - MAX_MARKS_SHOWN;
  return marks.slice(0, MAX_MARKS_SHOWN).join(", ") + (more > 0 ? ` +${more}` : "");
}

function Finding(props: { id: string; isBad: boolean; text: string; detail: string }) {
  return (
    <span data-testid={`receipt-${props.id}`}>
      <strong style={props.isBad ? { color: "var(--sr-refused)" } : undefined}>{props.text}</strong>
      {props.detail && <Subline>{props.detail}</Subline>}
    </span>
  );
}

export function ReceiptFacts({ receipt }: { receipt: GoodsReceipt }) {
  const { t, f } = useLocale();
  const { seal, seals_sent: sealsSent, seals_found: sealsFound, grams_sent: sent, grams_found: found } = receipt;
  const wrong = (id: string, count: number, marks: string[]) =>
    count > 0 && <Finding id={id} isBad text={f.number(count)} detail={listMarks(marks)} />;
  const atDeparture = (value: string) => value && t("receiving.at-departure", { value });
  const counted = t("scan.of", { count: receipt.counted, all: f.number(receipt.expected) });
  const seals = (seal === "broken" || sealsFound.length > 0) && (
    <Finding
      id="seal"
      isBad={seal === "broken" || seal === "differs"}
      text={joinParts(sealsFound.join(", "), t(`receiving.seal.${seal}`))}
      detail={seal === "intact" ? "" : atDeparture(sealsSent.join(", "))}
    />
  );
  const weight = found !== null && (
    <Finding
      id="weight"
      isBad={receipt.weight_differs}
      text={f.mass(found)}
      detail={sent === null ? "" : atDeparture(f.mass(sent))}
    />
  );
  return (
    <Facts
      items={[
        [t("receiving.received"), <Finding key="counted" id="counted" isBad={false} text={counted} detail="" />],
        [t("receiving.short"), wrong("short", receipt.short, receipt.missing_marks)],
        [t("receiving.damaged"), wrong("damaged", receipt.damaged, receipt.damaged_marks)],
        [t("receiving.surplus"), wrong("surplus", receipt.surplus, receipt.surplus_marks)],
        [t("receiving.seal"), seals],
        [t("receiving.weight"), weight],
        [t("receiving.serials"), listMarks(receipt.serials)],
        [t("receiving.where"), joinParts(f.town(receipt.place), f.when(receipt.at))],
      ]}
    />
  );
}

/** Opens the count of a shipment that has packages, or may be a return, until we have received its delivery. */
export function ReceiveButton({
  view,
  timeline,
  isMain,
}: {
  view: ShipmentView;
  timeline: Detail["timeline"];
  isMain: boolean;
}) {
  const { t } = useLocale();
  const { party } = useSession();
  const page = useCall({ call: "receipts", shipment: view.subject }).data;
  const isEmptyInbound = view.stage === "planned" && "partner" in view.consignor;
  const orders = timeline.flatMap(({ payload, voided_by }) =>
    payload.kind === "logistics.shipment-planned.1" && !voided_by ? (payload.body.orders ?? []) : [],
  );
  const order = useSubject(isEmptyInbound ? orders[0] : null).data?.view;
  const isDone = view.stage === "delivered" && !page?.is_counting && page?.receipts.some((one) => one.party === party);
  const mayBeReturn = "partner" in view.consignor && idOf(view.consignee) === party;
  const isOfferedToUs = view.offer !== null && idOf(view.offer.to) === party;
  const isOurOutbound = idOf(view.consignor) === party && idOf(view.consignee) !== party && !isOfferedToUs;
  if (isOurOutbound && !page?.is_counting) return null;
  if (isDone || view.stage === "cancelled" || (view.stage === "planned" && !mayBeReturn)) return null;
  // An empty shipment of a purchase has no packages to count, but the order's lines.
  const isPurchase = order?.type === "order" && idOf(order.buyer) === party;
  const open = () => {
    if (isPurchase) openPrefilled("marketplace.received", { shipment: view.subject }, { about: order.subject });
    else window.location.hash = countUrl(view.subject);
  };
  return (
    <Action isMain={isMain} onClick={open} data-testid="count-packages">
      {t(page?.is_counting ? "receiving.continue" : "receiving.start")}
    </Action>
  );
}

export function ShipmentReceipts({ shipment }: { shipment: string }) {
  const { t, f } = useLocale();
  const { receipts = [], pallets = [] } = useCall({ call: "receipts", shipment }).data ?? {};
  const us = useSession().party;
  const repack = (
    <Link href={countUrl(shipment, true)} data-testid="repack">
      {t("receiving.repack")}
    </Link>
  );
  return (
    <>
      {receipts.map(({ record, party, author, receipt, documents }, at) => (
        <Section
          key={record}
          id="receipt"
          title={t("receiving.by", { name: f.local(author) })}
          actions={
            <ButtonRow>
              {at === receipts.length - 1 && pallets.length === 0 && repack}
              {party === us && <CorrectButton record={record} />}
              <ProofLink record={record} />
            </ButtonRow>
          }
        >
          <ReceiptFacts receipt={receipt} />
          {receipt.remarks.length > 0 && (
            <Paragraph style={{ whiteSpace: "pre-line" }}>{receipt.remarks.join("\n")}</Paragraph>
          )}
          <NoteFiles documents={documents} />
        </Section>
      ))}
      {pallets.length > 0 && (
        <Section id="repacked" title={t("receiving.pallets")} actions={repack}>
          <PlainList>
            {pallets.map(({ number, marks }) => (
              <li key={number}>
                <strong>
                  {f.pair(t("receiving.pallet", { number }), t("receiving.packages", { count: marks.length }))}
                </strong>
                <Subline>
                  <Digits>{listMarks(marks)}</Digits>
                </Subline>
              </li>
            ))}
          </PlainList>
        </Section>
      )}
    </>
  );
}
