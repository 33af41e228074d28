// Shows the fields that an amendment changes, each with its old and new value.

import type { ReactNode } from "react";
import type { JsonValue, Leg, Payload } from "../../api/generated";
import { Facts } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { bodyOf, kindOf } from "./payload";
import { MemberValue, type SubjectNames } from "./RecordBody";
import { diffVersions, type FieldChange } from "./versions";
import "./changes.css";

/** A route in one line, with the mode and times of each leg. */
function RouteText({ legs }: { legs: Leg[] }) {
  const { t, f } = useLocale();
  const stops = legs.map((leg) => {
    const times = [leg.departs, leg.arrives].filter(Boolean).map((time) => f.zoned(time));
    return `${f.town(leg.to)} (${[t(`values.mode.${leg.mode}`), times.join(" – ")].filter(Boolean).join(", ")})`;
  });
  return <>{[legs[0] && f.town(legs[0].from), ...stops].join(" › ")}</>;
}

export function AmendmentChanges({
  amendment,
  names,
  previous,
  privateChanges = [],
}: {
  privateChanges?: FieldChange[];
  previous: Payload;
  amendment: Payload;
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const kind = kindOf(amendment);
  const renderValue = (name: string, value: JsonValue | undefined): ReactNode => {
    if (value === undefined) return t("common.none");
    if (name === "volume") return f.decimal(String(value));
    if (name === "legs") return <RouteText legs={value as unknown as Leg[]} />;
    return <MemberValue name={name} value={value} names={names} kind={kind} field={undefined} />;
  };
  const all = [...diffVersions(previous, amendment), ...privateChanges];
  const changes = all.map(({ path, before, after }): [string, ReactNode] => {
    const name = path.at(-1) ?? "";
    return [
      t([`fields.${path.join(".")}`, `fields.${name}`]),
      <div key={name} className="sr-change">
        {before !== undefined && <del>{renderValue(name, before)}</del>}
        <ins>{renderValue(name, after)}</ins>
      </div>,
    ];
  });
  const reason = bodyOf(amendment).reason as string | undefined;
  return (
    <div data-testid="changes">
      <Facts items={[...changes, [t("fields.reason"), reason]]} />
    </div>
  );
}
