// The actions on one order or on a selection: those of the other folders, and marking by hand.

import { Menu } from "@mantine/core";
import type { ParcelMark } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import type { ParcelExtension, SelectionProps } from "../extensions";

export const EXTENSIONS = Object.values(
  import.meta.glob<ParcelExtension>("../*/extension.{ts,tsx}", { eager: true, import: "extension" }),
).sort((a, b) => a.rank - b.rank);

const MARKS: ParcelMark[] = ["paid", "unpaid", "cancelled", "shipped-elsewhere", "reopened"];

export function ParcelActions(props: SelectionProps & { applies?: Record<ParcelMark, boolean> }) {
  const { orders, mayBe, onDone, applies } = props;
  const { t } = useLocale();
  const marking = useRefreshingMutation<"parcels-mark">();
  const isCurrent = marking.variables?.orders.join() === orders.join();
  const marked = isCurrent ? marking.data : undefined;
  return (
    <WhenUnlocked>
      {EXTENSIONS.map(
        ({ rank, SelectionActions }) =>
          SelectionActions && <SelectionActions key={rank} orders={orders} mayBe={mayBe} onDone={onDone} />,
      )}
      <Action
        place="more"
        loading={marking.isPending}
        data-testid="parcels-mark"
        items={MARKS.filter((mark) => applies?.[mark] ?? true).map((mark) => (
          <Menu.Item
            key={mark}
            onClick={() => marking.mutate({ call: "parcels-mark", orders, mark }, { onSuccess: onDone })}
            data-testid={`parcels-mark-${mark}`}
          >
            {t(`parcels.mark.${mark}`)}
          </Menu.Item>
        ))}
      >
        {t("parcels.mark.title")}
      </Action>
      {marked && !applies && <Soft role="status">{t("parcels.mark.done", { n: marked.changed })}</Soft>}
      {marked && marked.refused.length > 1 && (
        <Soft>{t("parcels.mark.passed-over", { n: marked.refused.length })}</Soft>
      )}
      <ErrorBanner error={isCurrent && (marking.error ?? marked?.refused[0])} />
    </WhenUnlocked>
  );
}
