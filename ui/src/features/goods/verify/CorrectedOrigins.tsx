// Names the lots in full evidence whose origin was corrected. The history shows only the records of the file's subject.

import type { ShownCorrection } from "../../../api/generated";
import { Paragraph } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { numberOf } from "../../../verify/page/evidence-index";

export function CorrectedOrigins({ corrections }: { corrections: ShownCorrection[] }) {
  const { t, f } = useLocale();
  const texts = corrections.flatMap(({ lot, origin, day }) =>
    lot && origin
      ? t("verify.corrected.origin", { lot: numberOf(lot), day: f.date(day), country: f.country(origin) })
      : [],
  );
  return [...new Set(texts)].map((text) => <Paragraph key={text}>{text}</Paragraph>);
}
