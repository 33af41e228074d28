// Says whether a document has arrived at the connected partners that get it.

import type { PartnerCopy } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import { Hint, Warning } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { useLocale } from "../../../../shared/format/format";

/** `copies` are those at connected partners. They add the partner's own number. */
export function Deliveries({ about, copies = [] }: { about: string; copies?: PartnerCopy[] }) {
  const { t, f } = useLocale();
  const enabled = !!useCall({ call: "partner-connections" }).data?.connections.length;
  const { data = [], error } = useCall({ call: "partner-deliveries", about }, { enabled });
  const partners = new Map([...copies, ...data].map(({ partner, name }) => [partner, f.local(name)]));
  const lines = [...partners].map(([partner, name]) => {
    const letter = data.find((one) => one.partner === partner);
    const number = copies.find((one) => one.partner === partner)?.number;
    if (letter?.differs) {
      return (
        <Warning key={partner} data-testid="partner-delivery">
          {t("connections.delivery.differs", { name })}
        </Warning>
      );
    }
    const text = f.text([
      letter ? t(`connections.delivery.${letter.state}`, { name }) : "",
      number ? t(letter ? "connections.their-number" : "connections.copy", { name, number }) : "",
    ]);
    return (
      text && (
        <Hint key={partner} title={letter && f.time(letter.written)} data-testid="partner-delivery">
          {text}
        </Hint>
      )
    );
  });
  return (
    <>
      {lines}
      <ErrorBanner error={error} />
    </>
  );
}
