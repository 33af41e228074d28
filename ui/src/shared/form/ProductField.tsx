// Selects a product. A new one can be added without leaving the form.

import { type ComponentProps, useState } from "react";
import type { Row, Unit } from "../../api/generated";
import { useLocale } from "../format/format";
import type { Body } from "../records/payload";
import { AddDialog } from "./AddDialog";
import { SubjectField } from "./pickers";
import type { FormValues } from "./spec";

/** One word in ASCII with a digit. */
const ARTICLE_NUMBER = /^(?=.*\d)[!-~]+$/;

export function ProductField(c: ComponentProps<typeof SubjectField>) {
  const { t, f } = useLocale();
  const [adding, setAdding] = useState<FormValues | null>(null);
  const [added, setAdded] = useState<Row[]>([]);
  const start = (text: string) =>
    setAdding(ARTICLE_NUMBER.test(text) ? { number: text } : { name: { [f.language]: text } });
  const onAdded = (created: Row, body: Body) => {
    // A review does not know the unit of a product that it creates.
    const row = { ...created, quantity: { value: 0, scale: 0, unit: body.unit as Unit } };
    setAdded([row]);
    c.onPick?.(row);
  };
  const add = { label: (name: string) => t("forms.new-product", { name }), start };
  return (
    <>
      <SubjectField {...c} known={[...c.known, ...added]} add={add} />
      {adding && <AddDialog type="product" values={adding} onAdded={onAdded} onClose={() => setAdding(null)} />}
    </>
  );
}
