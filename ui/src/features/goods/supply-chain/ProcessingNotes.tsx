// What the processing form says below its fields.

import { Hint } from "../../../components/Blocks";
import { useReplaced } from "../../../shared/correction/context";
import type { FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { MassBalance } from "./MassBalance";

export function ProcessingNotes({ values }: { values: FormValues }) {
  const { t } = useLocale();
  const replaced = useReplaced();
  return (
    <>
      {replaced && <Hint>{t("stock.expiry-kept")}</Hint>}
      <MassBalance values={values} />
    </>
  );
}
