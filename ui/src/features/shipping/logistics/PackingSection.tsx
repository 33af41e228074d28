// The packing of a shipment on its page: the packing list, and below it the packages with their lots.

import { useState } from "react";
import type { Detail, PackingList, ShipmentView } from "../../../api/generated";
import { ButtonRow, Link, SecondaryButton, Section, UnfoldButton } from "../../../components/Blocks";
import { idOf, useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { PackageList } from "../../trade/packing/Packages";
import { PackingListView } from "../../trade/packing/PackingTable";
import { countPackages } from "../../trade/packing/packageRanges";
import { countUrl } from "../receiving/Receipts";

/** Whether the list says more than the packages do. */
const hasDetails = (list: PackingList, view: ShipmentView) =>
  list.marks !== null ||
  list.pallets.length > 0 ||
  list.ranges.some((range) => range.size !== null) ||
  list.containers.some((container) => container.seal !== null) ||
  view.packages.some((one) => one.count);

export function PackingSection(props: { detail: Detail; view: ShipmentView; list: PackingList | undefined }) {
  const { t } = useLocale();
  const { party } = useSession();
  const { detail, view, list } = props;
  const [showsLots, setShowsLots] = useState(false);
  if (view.packages.length === 0) return null;
  const isDetailed = list !== undefined && hasDetails(list, view);
  const packing = view.movements.filter((move) => move.event === "packed" && move.author === party).at(-1);
  // Measures and marks can change even where the packing cannot be voided, so the form opens in any case.
  const correct = () => navigate(["form", "logistics.packed"], { about: view.subject, corrects: packing?.record });
  const actions = (
    <ButtonRow>
      {idOf(view.consignor) === party && (
        <WhenUnlocked>
          <SecondaryButton onClick={correct} data-testid="edit-packing">
            {t("correct.action")}
          </SecondaryButton>
        </WhenUnlocked>
      )}
      <Link href={countUrl(view.subject, true)} data-testid="repack-packages">
        {t("receiving.repack")}
      </Link>
    </ButtonRow>
  );
  return (
    <Section title={t("shipments.packages", { count: countPackages(view.packages) })} id="packages" actions={actions}>
      {isDetailed && <PackingListView list={list} />}
      {isDetailed && (
        <UnfoldButton aria-expanded={showsLots} onClick={() => setShowsLots(!showsLots)} data-testid="show-lots">
          {t("packing.show-lots")}
        </UnfoldButton>
      )}
      {(showsLots || !isDetailed) && <PackageList packages={view.packages} names={detail.names} />}
    </Section>
  );
}
