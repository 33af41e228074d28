// The sections on conformity, inspections, declarations and service of a product's, lot's or item's page.

import { Fragment } from "react";
import type { Detail } from "../../../api/generated";
import { ConformitySection } from "./Certificates";
import { ClaimsSection } from "./Claims";
import { InspectionsSection } from "./Inspections";
import { Tickets } from "./Tickets";

export function ConformitySections({ detail }: { detail: Detail }) {
  return (
    <Fragment key={detail.row.subject}>
      <ConformitySection subject={detail.row.subject} />
      <InspectionsSection subject={detail.row.subject} />
      <ClaimsSection detail={detail} />
      <Tickets detail={detail} />
    </Fragment>
  );
}
