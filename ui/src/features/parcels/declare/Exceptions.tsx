// The parcels that need attention, by cause, each with its remedy.

import { Button, Group } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { useState } from "react";
import type { ParcelCause, ParcelException } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, Link, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { extension as batch } from "../batch/extension";
import { EditNumbers, Numbers } from "../batch/Numbers";
import { EditDialog } from "../orders/EditDialog";
import { SentFrom } from "./SentFrom";
import { useWriting } from "./useWriting";

const FIRST_SHOWN = 12;
const MENDED_BY_SHIPPING: ParcelCause[] = ["not-shipped", "cancelled"];
const MENDED_BY_NUMBERS: ParcelCause[] = ["no-tracking", "shared-tracking", "mixed-box"];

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

function DeclaredElsewhereButton({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const mark = useRefreshingMutation<"parcels-customs-mark">();
  const confirm = () => mark.mutate({ call: "parcels-customs-mark", orders, border: null, elsewhere: true });
  return (
    <>
      <SecondaryButton size="compact-sm" loading={mark.isPending} onClick={confirm}>
        {t("parcel-customs.declared-elsewhere")}
      </SecondaryButton>
      <ErrorBanner error={mark.error} />
    </>
  );
}

function LeaveButton({
  orders,
  border,
  disabled,
}: {
  orders: string[];
  border: ParcelException["border"];
  disabled: boolean;
}) {
  const { t } = useLocale();
  const mark = useRefreshingMutation<"parcels-customs-mark">();
  const leave = () => mark.mutate({ call: "parcels-customs-mark", orders, border, elsewhere: true });
  const sheet = useWriting(leave);
  const write = () => sheet.mutate({ call: "parcels-declare", orders, mode: "broker", archive: false });
  return (
    <>
      <SecondaryButton
        size="compact-sm"
        disabled={disabled}
        loading={sheet.isPending || mark.isPending}
        onClick={border === "export" ? leave : write}
      >
        {t("parcel-customs.leave")}
      </SecondaryButton>
      {disabled && t("parcel-customs.details-first")}
      <ErrorBanner error={sheet.error ?? mark.error} />
    </>
  );
}

/** Remembers a choice of our firm. */
function ChoiceButton({ name, value }: { name: string; value: string }) {
  const { t } = useLocale();
  const { party } = useSession();
  const { mutate, isPending, error } = useRefreshingMutation<"parcels-customs-save">();
  const entries = [{ about: `party:${party}:self`, name, value }];
  return (
    <>
      <SecondaryButton
        size="compact-sm"
        loading={isPending}
        onClick={() => mutate({ call: "parcels-customs-save", entries })}
      >
        {t(`parcel-customs.codes.${name}.${value}`)}
      </SecondaryButton>
      <ErrorBanner error={error} />
    </>
  );
}

function Cause(props: { exception: ParcelException; lacking: Set<string>; onMended(): void; onCorrect(): void }) {
  const { exception, lacking, onMended, onCorrect } = props;
  const { t } = useLocale();
  const { cause, border, reason, is_blocking: isBlocking } = exception;
  const [shown, setShown] = useState(FIRST_SHOWN);
  const [edited, setEdited] = useState<string>();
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
            <batch.SelectionActions
              orders={orders}
              mayBe={(...stages) => stages.includes(cause === "not-shipped" ? "to-ship" : "shipped")}
              onDone={onMended}
            />
          )}
          {MENDED_BY_NUMBERS.includes(cause) && <NumbersButton orders={orders} onMended={onMended} />}
          {cause === "rejected" && (
            <SecondaryButton size="compact-sm" onClick={onCorrect}>
              {t("parcel-customs.correct")}
            </SecondaryButton>
          )}
          {cause === "lot-unknown" && <Link href={routeUrl(["parcels", "lots"])}>{t("unknown-lots.open")}</Link>}
          {(cause === "inside-eu" || cause === "partly-inside-eu") && <SentFrom orders={orders} />}
          {cause === "arrived" && <DeclaredElsewhereButton orders={orders} />}
          {cause === "above-limit" && <ChoiceButton name="above-limit" value="h1" />}
          {cause === "alike-items" && <ChoiceButton name="alike" value="code" />}
          {isBlocking && cause !== "not-shipped" && cause !== "lot-unknown" && (
            // The broker's sheet needs the details too.
            <LeaveButton {...{ orders, border }} disabled={orders.some((order) => lacking.has(order))} />
          )}
        </Group>
      )}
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

/** Missing details stand above their form, and the other causes below it. */
export function Exceptions(props: { all: ParcelException[]; ofDetails: boolean; onCorrect(): void; onMended(): void }) {
  const { all, ofDetails, onMended, onCorrect } = props;
  const details = all.find(({ cause, border }) => cause === "details" && border === "import");
  const lacking = new Set(details?.orders.map(([order]) => order));
  const shown = all.filter(({ cause }) => (cause === "details") === ofDetails);
  return shown.map((exception) => (
    <Cause key={`${exception.border} ${exception.reason}`} {...{ exception, lacking, onMended, onCorrect }} />
  ));
}
