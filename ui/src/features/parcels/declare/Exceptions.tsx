// The parcels that need attention, by cause, each with its remedy.

import { Button, Group } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { useState } from "react";
import type { ParcelCause, ParcelException } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { Dialog } from "../../../shared/controls";
import { joinParts, useLocale } from "../../../shared/format";
import { saveFiles } from "../../../shared/saving";
import { extension as batch } from "../batch/extension";
import { EditNumbers, Numbers } from "../batch/Numbers";
import { EditDialog } from "../orders/EditDialog";

const FIRST_SHOWN = 12;
const MENDED_BY_SHIPPING: ParcelCause[] = ["not-shipped", "cancelled"];
const MENDED_BY_NUMBERS: ParcelCause[] = ["no-tracking", "shared-tracking"];

function EditOrder({ order, cause, onClose }: { order: string; cause: ParcelCause; onClose(): void }) {
  const { t } = useLocale();
  const { data, error } = useCall({ call: "parcel", order });
  if (MENDED_BY_NUMBERS.includes(cause))
    return (
      <Dialog opened onClose={onClose} size="lg" title={joinParts(t("parcel-batch.edit"), data?.order.sale.number)}>
        <EditNumbers orders={[order]} />
      </Dialog>
    );
  return data ? <EditDialog sheet={data} onClose={onClose} /> : <ErrorBanner error={error} />;
}

function NumbersButton({ orders, onMended }: { orders: string[]; onMended(): void }) {
  const { t } = useLocale();
  const [isOpen, { open, close }] = useDisclosure(false, { onClose: onMended });
  return (
    <>
      <SecondaryButton size="compact-sm" onClick={open}>
        {t("parcel-batch.numbers")}
      </SecondaryButton>
      <Dialog opened={isOpen} onClose={close} size="lg" title={t("parcel-batch.numbers")}>
        <div className="sr-stack">
          <Numbers orders={orders} />
        </div>
      </Dialog>
    </>
  );
}

function Cause(props: { exception: ParcelException; lacking: Set<string>; onMended(): void }) {
  const { exception, lacking, onMended } = props;
  const { t } = useLocale();
  const { cause, border, reason, is_blocking: isBlocking } = exception;
  const [shown, setShown] = useState(FIRST_SHOWN);
  const [edited, setEdited] = useState<string>();
  const mark = useCallMutation<"parcels-customs-mark">((files) => {
    saveFiles(files);
    onMended();
  });
  const orders = exception.orders.map(([order]) => order);
  const title = joinParts(
    border && t(`parcel-customs.groups.${border}`),
    t("parcel-customs.parcels", { n: orders.length }),
  );
  return (
    <Banner tone={isBlocking ? "late" : "signed"} title={title} id={`exception-${cause}`}>
      <Paragraph>{reason}</Paragraph>
      {cause !== "details" && (
        <Group gap="xs">
          {exception.orders.slice(0, shown).map(([order, number]) => (
            <Button key={order} size="compact-sm" variant="subtle" onClick={() => setEdited(order)}>
              {number}
            </Button>
          ))}
          {orders.length > shown && (
            <Button size="compact-sm" variant="subtle" onClick={() => setShown(shown * 10)}>
              {t("filings.more", { n: orders.length - shown })}
            </Button>
          )}
          {MENDED_BY_SHIPPING.includes(cause) && batch.SelectionActions && (
            <batch.SelectionActions orders={orders} onDone={onMended} />
          )}
          {MENDED_BY_NUMBERS.includes(cause) && <NumbersButton orders={orders} onMended={onMended} />}
          {isBlocking && cause !== "not-shipped" && (
            <SecondaryButton
              size="compact-sm"
              // The broker's sheet needs the details too.
              disabled={orders.some((order) => lacking.has(order))}
              loading={mark.isPending}
              onClick={() => mark.mutate({ call: "parcels-customs-mark", orders, border, elsewhere: true })}
            >
              {t("parcel-customs.leave")}
            </SecondaryButton>
          )}
        </Group>
      )}
      <ErrorBanner error={mark.error} />
      {edited && (
        <EditOrder
          order={edited}
          cause={cause}
          onClose={() => {
            setEdited(undefined);
            onMended();
          }}
        />
      )}
    </Banner>
  );
}

export function Exceptions({ all, onMended }: { all: ParcelException[]; onMended(): void }) {
  const details = all.find(({ cause, border }) => cause === "details" && border === "import");
  const lacking = new Set(details?.orders.map(([order]) => order));
  return all.map((exception) => (
    <Cause key={`${exception.border} ${exception.reason}`} {...{ exception, lacking, onMended }} />
  ));
}
