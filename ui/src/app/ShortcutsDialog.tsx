// The dialog that lists the keyboard shortcuts.

import { useTranslation } from "react-i18next";
import { Dialog } from "../shared/inputs/controls";

const SHORTCUTS: Array<[string, string]> = [
  ["Ctrl K", "search"],
  ["1 – 9", "pages"],
  ["B", "back"],
  ["/", "filter"],
  ["J  K", "rows"],
  ["X", "tick"],
  ["Enter", "open"],
  ["A", "actions"],
  ["Ctrl Enter", "review"],
  ["Ctrl S", "save"],
  ["E", "edit"],
  ["S", "sign"],
  ["I", "invite"],
  ["D", "desks"],
  ["P", "propose"],
  ["Esc", "close"],
  ["F1", "help"],
  ["?", "list"],
];

/** Shows each shortcut with its action. */
export function ShortcutsDialog(props: { open: boolean; onClose(): void }) {
  const { t } = useTranslation();
  return (
    <Dialog opened={props.open} onClose={props.onClose} title={t("keys.title")}>
      <dl className="sr-keys" data-testid="key-list">
        {SHORTCUTS.map(([key, action]) => (
          <div key={key}>
            <dt>
              <kbd>{key.replace("Ctrl", t("keys.ctrl"))}</kbd>
            </dt>
            <dd>{t(`keys.${action}`)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
