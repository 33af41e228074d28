// The stage of the connection with a partner, as a chip.

import { useCall } from "../../../../api/hooks";
import { StateChip } from "../../../../shared/subject/State";

export function ConnectionChip({ partner }: { partner: string }) {
  const connection = useCall({ call: "partner-connections" }).data?.connections.find((one) => one.partner === partner);
  if (!connection) return null;
  return <StateChip subjectType="connection" state={connection.stage} hasProblem={connection.problem !== null} />;
}
