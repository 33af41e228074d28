// Lists the serials that the owner of a lot has published as copied, destroyed or never made.

import { type ReactNode, useState } from "react";
import type { LotWarnings } from "../../../api/generated";
import { Facts, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

const FOLDED_SERIALS = 20;
const LISTS = ["copied", "destroyed", "never_made"] as const;

export const hasWarnings = (warnings: LotWarnings) => LISTS.some((list) => warnings[list].length > 0);

function Serials({ serials }: { serials: string[] }) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  const hidden = isOpen ? 0 : serials.length - FOLDED_SERIALS;
  return (
    <>
      {(isOpen ? serials : serials.slice(0, FOLDED_SERIALS)).join(", ")}{" "}
      {hidden > 0 && <UnfoldButton onClick={() => setOpen(true)}>{t("sightings.more", { more: hidden })}</UnfoldButton>}
    </>
  );
}

export function SerialWarnings({ warnings }: { warnings: LotWarnings }) {
  const { t } = useLocale();
  const line = (list: (typeof LISTS)[number]): [string, ReactNode] => [
    t(`sightings.list.${list}`),
    warnings[list].length > 0 && <Serials serials={warnings[list]} />,
  ];
  return <Facts items={LISTS.map(line)} />;
}
