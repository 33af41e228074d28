// Warns in the form of a new lot of a doubtful origin, and that a supplier's file has already made lots of the product.

import type { Place } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Warning } from "../../../components/Blocks";
import type { FormContext, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";

function AwaitedStock({ values }: { values: FormValues }) {
  const { t, f } = useLocale();
  const subject = typeof values.product === "string" ? values.product : "";
  const enabled = subject.startsWith("product:");
  const awaited = useCall({ call: "stock-on-hand", subject, offset: 0 }, { enabled }).data?.under_way;
  if (!awaited) return null;
  const quantity = f.list(awaited.map((one) => f.quantity(one)));
  return <Warning role="status">{t("stock.awaited-already", { quantity })}</Warning>;
}

/** The form proposes our own country, which is easily left standing for goods from abroad. */
function ForeignOrigin({ values, home }: { values: FormValues; home: string }) {
  const { t, f } = useLocale();
  const maker = (values.maker as string | undefined)?.replace(/^did:/, "party:did:");
  const countries = [useSubject(maker || null).data?.row.country, (values.place as Place | undefined)?.country];
  const abroad = countries.find((country) => country && country !== home);
  if (!abroad || values.origin !== home) return null;
  return (
    <Warning role="status" data-testid="origin-differs">
      {t("stock.origin-differs", { origin: f.country(home), country: f.country(abroad) })}
    </Warning>
  );
}

export function LotWarnings({ values, from }: { values: FormValues; from: FormContext }) {
  return (
    <>
      {from.country && <ForeignOrigin values={values} home={from.country} />}
      <AwaitedStock values={values} />
    </>
  );
}
