// The private field `export_form` of a filing: shown in its record, and carried unchanged through the general form.

import type { DeclarationDetails, JsonValue } from "../../../api/generated";
import { Facts, PlainList, Soft } from "../../../components/Blocks";
import type { CustomField } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";

/** No validator has checked a private field, so anything but text is left out. */
const textsOf = (value: unknown) =>
  Object.entries(value ?? {}).filter((entry): entry is [string, string] => typeof entry[1] === "string");

function Details({ value }: { value: JsonValue }) {
  const { t } = useLocale();
  const { boxes, goods } = value as unknown as Partial<DeclarationDetails>;
  const facts = textsOf(boxes).map(([box, text]): [string, string] => [t(`declaration.boxes.${box}`, box), text]);
  const products = Array.isArray(goods) ? goods.filter((one) => typeof one?.product === "string") : [];
  return (
    <>
      <Facts items={facts} />
      <PlainList>
        {products.map(({ product, cells }) => (
          <li key={product}>
            <SubjectLink id={product} names={{}} /> <Soft>{joinParts(...textsOf(cells).map(([, text]) => text))}</Soft>
          </li>
        ))}
      </PlainList>
    </>
  );
}

export const detailsField: CustomField = {
  Input: () => null,
  parse: (value) => (value ? { value: value as JsonValue } : {}),
  fill: (value) => value,
  Display: Details,
};
