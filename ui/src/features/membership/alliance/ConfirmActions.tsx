// Buttons to confirm a record that another company entered on our behalf, or to report a discrepancy.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { Payload, PendingRecordLine } from "../../../api/generated";
import { ButtonRow, SecondaryButton } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { type Body, bodyOf, kindOf } from "../../../shared/records/payload";
import { DIRECT_EXCHANGE_ROUTE, useRecordTitles } from "../direct-exchange/exchangeHelpers";

const EXCEPTION_KIND = "logistics.exception-raised";

export function ConfirmActions({ line, confirmation }: { line: PendingRecordLine; confirmation: Payload }) {
  const { t } = useTranslation();
  const titles = useRecordTitles();
  const { shipment } = bodyOf(confirmation);
  const open = (kind: string, body: Body) => () =>
    openPrefilled(kind, body, { about: line.subject.subject, back: DIRECT_EXCHANGE_ROUTE });
  const name = titles.subject(line.subject);
  return (
    <ButtonRow>
      <Button
        size="sm"
        onClick={open(kindOf(confirmation), bodyOf(confirmation))}
        aria-label={t("desks.confirm-name", { name })}
        data-testid={`desk-confirm-${line.id}`}
      >
        {t("desks.confirm")}
      </Button>
      {shipment && (
        <SecondaryButton
          size="sm"
          onClick={open(EXCEPTION_KIND, { shipment })}
          aria-label={`${t(`actions.${EXCEPTION_KIND}`)}: ${name}`}
          data-testid={`desk-report-${line.id}`}
        >
          {t(`actions.${EXCEPTION_KIND}`)}
        </SecondaryButton>
      )}
    </ButtonRow>
  );
}
