// Warns in the form of a new lot that a supplier's file has already made lots of the product.

import { useCall } from "../../../api/hooks";
import { Warning } from "../../../components/Blocks";
import type { FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format";

export function AwaitedStock({ values }: { values: FormValues }) {
  const { t, f } = useLocale();
  const subject = typeof values.product === "string" ? values.product : "";
  const enabled = subject.startsWith("product:");
  const awaited = useCall({ call: "stock-on-hand", subject, offset: 0 }, { enabled }).data?.under_way;
  if (!awaited) return null;
  const quantity = f.list(awaited.map((one) => f.quantity(one)));
  return <Warning role="status">{t("stock.awaited-already", { quantity })}</Warning>;
}
