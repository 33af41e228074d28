// Proposes the origin in the form of a new lot, and warns that a supplier's file has already made lots of the product.

import { useEffect, useRef } from "react";
import type { Place } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Warning } from "../../../components/Blocks";
import type { FormExtraProps, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { LastLotProposal } from "./LastLot";
import { storedText } from "./packingFacts";

function AwaitedStock({ values }: { values: FormValues }) {
  const { t, f } = useLocale();
  const subject = typeof values.product === "string" ? values.product : "";
  const enabled = subject.startsWith("product:");
  const awaited = useCall({ call: "stock-on-hand", subject, offset: 0 }, { enabled }).data?.under_way;
  if (!awaited) return null;
  const quantity = f.list(awaited.map((one) => f.quantity(one)));
  return <Warning role="status">{t("stock.awaited-already", { quantity })}</Warning>;
}

/** Proposes the product's origin, else the country of the place of making, until the user chooses another. */
function useProposedOrigin({ values, set }: FormExtraProps) {
  const subject = typeof values.product === "string" && values.product.startsWith("product:") ? values.product : null;
  const detail = useSubject(subject).data ?? null;
  const proposal = storedText({ detail }, "origin") ?? (values.place as Place | undefined)?.country ?? undefined;
  const proposed = useRef(values.origin ? proposal : undefined);
  useEffect(() => {
    if (proposal === proposed.current) return;
    if (!values.origin || values.origin === proposed.current) set({ ...values, origin: proposal });
    proposed.current = proposal;
  });
}

export function LotWarnings(props: FormExtraProps) {
  useProposedOrigin(props);
  return (
    <>
      <LastLotProposal {...props} />
      <AwaitedStock values={props.values} />
    </>
  );
}
