// Erases one consumer, and sets the period after which all are erased.

import { Button, Checkbox, NumberInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { ParcelPerson } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Paragraph, Warning } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { forgetHeldTexts } from "../../../shared/navigation/heldText";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";

function Copies({ backups = 0 }: { backups?: number }) {
  const { t } = useLocale();
  return (
    <Warning>
      {t("after-sale.erase-limits")} {backups > 0 && t("after-sale.erase-backups", { backups })}
    </Warning>
  );
}

function UnderWay({ order, number }: { order: string; number: string }) {
  const { t } = useLocale();
  const stage = useCall({ call: "parcel", order }).data?.order.stage;
  return stage === "shipped" && <Warning>{t("after-sale.erase-under-way", { number })}</Warning>;
}

/** Drops earlier searches and replies, which a page would show again while it reloads. */
function useForgetting() {
  const client = useQueryClient();
  return () => {
    forgetHeldTexts();
    client.removeQueries({ predicate: (query) => query.getObserversCount() === 0 });
  };
}

export function EraseDialog({ order, onClose }: { order: string; onClose(): void }) {
  const { t } = useLocale();
  const erase = useRefreshingMutation<"parcels-erase">(useForgetting());
  const preview = useCall({ call: "parcels-erase-preview", person: order }, { fresh: true, enabled: erase.isIdle });
  const [ticked, setTicked] = useState<Record<string, boolean>>({});
  const found = preview.error ? undefined : preview.data;
  const isChosen = (one: ParcelPerson) => !one.is_open && (ticked[one.order] ?? one.is_certain);
  const orders = found?.orders.filter(isChosen).map((one) => one.order) ?? [];
  return (
    <Dialog opened onClose={onClose} title={t("after-sale.erase").replace("…", "")} size="lg">
      {!found && <QueryStatus query={preview} />}
      {erase.isSuccess && <Paragraph role="status">{t("after-sale.erased", { orders: erase.data })}</Paragraph>}
      {erase.isSuccess && <Copies backups={found?.backups} />}
      {found && !erase.isSuccess && (
        <div className="sr-stack">
          <HelpTopic page="reference/parcels" />
          <Paragraph>{t("after-sale.erase-why")}</Paragraph>
          {found.orders.map((one) => (
            <Checkbox
              key={one.order}
              label={joinParts(one.number, one.values.join(", "))}
              description={one.is_open ? t("after-sale.erase-open") : !one.is_certain && t("after-sale.erase-unsure")}
              checked={isChosen(one)}
              disabled={one.is_open}
              onChange={(event) => setTicked({ ...ticked, [one.order]: event.currentTarget.checked })}
            />
          ))}
          {found.orders
            .filter((one) => one.is_recalled && isChosen(one))
            .map(({ number }) => (
              <Warning key={number}>{t("after-sale.erase-recalled", { number })}</Warning>
            ))}
          {found.orders.filter(isChosen).map((one) => (
            <UnderWay key={one.order} order={one.order} number={one.number} />
          ))}
          <Copies backups={found.backups} />
          <ErrorBanner error={erase.error} />
          <Button
            size="sm"
            color="red"
            disabled={orders.length === 0 || preview.isFetching}
            loading={erase.isPending}
            onClick={() => erase.mutate({ call: "parcels-erase", orders })}
            data-testid="parcel-erase-confirm"
          >
            {t("after-sale.erase-confirm", { orders: orders.length })}
          </Button>
        </div>
      )}
    </Dialog>
  );
}

function RetentionForm({ onClose }: { onClose(): void }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<number>();
  const { data, error, isFetching } = useCall({ call: "parcels-retention", days: typed }, { fresh: true });
  const save = useRefreshingMutation<"parcels-retention-set">(useForgetting());
  const days = typed ?? data?.days ?? 0;
  const orders = data?.orders ?? 0;
  return (
    <div className="sr-stack">
      <HelpTopic page="reference/parcels" />
      <NumberInput
        label={t("after-sale.retention-days")}
        description={t("after-sale.retention-why")}
        value={days || ""}
        onChange={(value) => setTyped(Number(value) || 0)}
        allowDecimal={false}
        allowNegative={false}
        maxLength={5}
        hideControls
        data-testid="retention-days"
      />
      {data && (
        <Paragraph>{t(days ? "after-sale.retention-due" : "after-sale.retention-none", { days, orders })}</Paragraph>
      )}
      {days > 0 && <Copies />}
      <ErrorBanner error={error ?? save.error} />
      <WhenUnlocked>
        <Button
          size="sm"
          color={orders ? "red" : undefined}
          disabled={!data || isFetching}
          loading={save.isPending}
          onClick={() => save.mutate({ call: "parcels-retention-set", days }, { onSuccess: onClose })}
          data-testid="retention-save"
        >
          {orders ? t("after-sale.erase-confirm", { orders }) : t("forms.save")}
        </Button>
      </WhenUnlocked>
    </div>
  );
}

export function Retention() {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  const label = t("after-sale.retention");
  const onClose = () => setOpened(false);
  return (
    <>
      <Action place="more" onClick={() => setOpened(true)} data-testid="parcels-retention">
        {label}
      </Action>
      <Dialog {...{ opened, onClose }} title={label.replace("…", "")}>
        <RetentionForm onClose={onClose} />
      </Dialog>
    </>
  );
}
