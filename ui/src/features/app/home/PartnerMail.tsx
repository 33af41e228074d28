// The answer on Home to a member's claim to be one of our partners, or to its change of common business.

import { Button, Group } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { HomeEntry, PartnerFileReport } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Hint, QuietButton, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ShipmentMatchSelect } from "../../../shared/shipping/ShipmentMatchSelect";

export function PartnerMail({ values }: Pick<HomeEntry, "values">) {
  const { t, f } = useLocale();
  const report: PartnerFileReport | null = JSON.parse(values.report ?? "null");
  const answered = useRefreshingMutation<"partner-mail-answer">();
  const [shipment, setShipment] = useState<string>();
  const answer = (accept: boolean) =>
    answered.mutate({ call: "partner-mail-answer", id: values.id ?? "", accept, shipment });
  return (
    <div>
      {!report && <Hint>{t("partner-mail.compare", { code: values.fingerprint })}</Hint>}
      {report?.entries.map(({ id, kind, number, outcome, goods, total }) => (
        <Hint key={`${id} ${outcome}`}>
          {joinParts(
            `${t(`partner-file.kind.${kind}`)} ${number}`,
            t(`partner-file.outcome.${outcome}`),
            ...goods.map(([article, quantity]) => f.pair(article, f.quantity(quantity))),
            total && f.money(total),
          )}
        </Hint>
      ))}
      {report?.warnings.map((warning, at) => (
        <Warning key={at}>{errorMessage(t, warning)}</Warning>
      ))}
      {report?.shipment && <ShipmentMatchSelect match={report.shipment} value={shipment} onChange={setShipment} />}
      <ErrorBanner error={answered.error} />
      <Group gap="xs">
        <Button
          size="compact-sm"
          loading={answered.isPending}
          onClick={() => answer(true)}
          data-testid="partner-mail-accept"
        >
          {t(report ? "partner-mail.accept" : "partner-mail.link")}
        </Button>
        <QuietButton onClick={() => answer(false)}>{t("partner-mail.ignore")}</QuietButton>
      </Group>
    </div>
  );
}
