// The edit button of a list row. It opens the amendment form, which returns to the list.

import { IconPencil } from "@tabler/icons-react";
import type { MouseEvent } from "react";
import { useTranslation } from "react-i18next";
import type { Row } from "../../api/generated";
import { IconButton } from "../../components/Blocks";
import { openEditForm } from "../form/open";
import { useSession } from "../session/session";

const AMENDMENT_KINDS: Record<string, string> = {
  product: "supply-chain.product-amended",
  partner: "parties.partner-amended",
  shipment: "logistics.shipment-amended",
};

export function EditButton({ row }: { row: Row }) {
  const { t } = useTranslation();
  const { party, locked } = useSession();
  const kind = AMENDMENT_KINDS[row.type];
  if (!kind || locked || !row.subject.startsWith(`${row.type}:${party}:`)) return null;
  const edit = (event: MouseEvent) => {
    event.stopPropagation();
    openEditForm(kind, row.subject);
  };
  return (
    <div role="gridcell" tabIndex={-1} className="sr-row-action">
      <IconButton
        size={24}
        // Keyboard users move by row and find the same action in the detail panel.
        tabIndex={-1}
        aria-label={t(`actions.${kind}`)}
        title={t(`actions.${kind}`)}
        onClick={edit}
        data-testid="row-edit"
      >
        <IconPencil size={14} />
      </IconButton>
    </div>
  );
}
