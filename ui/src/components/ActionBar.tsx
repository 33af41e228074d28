// The buttons of a page. Components at any depth declare actions, and the bar draws each as a button or a menu item.
// The declaring component stays mounted, so its dialogs and results outlive the menu.

import { Button, type ButtonProps, Loader, Menu, type MenuProps } from "@mantine/core";
import { IconChevronDown, IconFileText } from "@tabler/icons-react";
import {
  createContext,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
  use,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { useTranslation } from "react-i18next";
import { arrangeActions, MAX_BUTTONS, MAX_SELECTION_BUTTONS, type Placement } from "./actionLayout";
import { useOneRow } from "./useOneRow";

export interface ActionProps extends Placement, Pick<ButtonProps, "loading" | "disabled" | "leftSection"> {
  /** The label. A group of `items` that always lies in a menu may have none. */
  children?: ReactNode;
  /** With `items`, called when they are shown. */
  onClick?(): void;
  href?: string;
  /** Menu items to choose from: the button opens them, and in a menu they stand below the label. */
  items?: ReactNode;
  title?: string;
  /** Applies outside a bar only. */
  size?: ButtonProps["size"];
  "aria-expanded"?: boolean;
  "data-testid"?: string;
}

interface DeclaredAction extends ActionProps {
  id: string;
  /** Where the action was declared, which orders it however late it loads. */
  marker: Element;
}

const BarContext = createContext<Dispatch<SetStateAction<DeclaredAction[]>> | null>(null);

const inDocumentOrder = (a: DeclaredAction, b: DeclaredAction) =>
  a.marker.compareDocumentPosition(b.marker) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1;

/** An action of the enclosing bar. Outside a bar it is a button. */
export function Action(props: ActionProps) {
  const setActions = use(BarContext);
  const id = useId();
  const markerRef = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const marker = markerRef.current;
    if (!setActions || !marker) return;
    setActions((actions) => [...actions, { ...props, id, marker }]);
    return () => setActions((actions) => actions.filter((action) => action.id !== id));
  }, [setActions, id, props]);
  return setActions ? <span hidden ref={markerRef} /> : <ActionButton {...props} />;
}

function buttonProps(action: ActionProps) {
  const { children, loading, disabled, leftSection, title, size = "sm" } = action;
  const variant = action.isMain ? "filled" : "default";
  return { children, loading, disabled, leftSection, title, size, variant, "data-testid": action["data-testid"] };
}

function ActionButton(action: ActionProps) {
  if (action.items) return <MenuButton {...action} />;
  if (action.href) return <Button component="a" href={action.href} {...buttonProps(action)} />;
  return <Button onClick={action.onClick} aria-expanded={action["aria-expanded"]} {...buttonProps(action)} />;
}

/** A long menu scrolls instead of leaving the window. */
const WITHIN_WINDOW: MenuProps["middlewares"] = {
  flip: true,
  shift: true,
  size: {
    padding: 8,
    apply({ elements, availableHeight }) {
      elements.floating.style.maxHeight = `${availableHeight}px`;
    },
  },
};

function MenuButton({ isOfBar, ...action }: ActionProps & { isOfBar?: boolean }) {
  const button = useRef<HTMLButtonElement>(null);
  // The items disappear, so a dialog that one opens must find the focus on the button to return it there.
  const takeFocus = () => document.activeElement?.closest("[role=menu]") && button.current?.focus();
  return (
    <Menu
      position="bottom-end"
      shadow="md"
      middlewares={WITHIN_WINDOW}
      returnFocus={false}
      withInitialFocusPlaceholder={false}
      onOpen={action.onClick}
      onClose={takeFocus}
    >
      <Menu.Target>
        <Button
          {...buttonProps(action)}
          ref={button}
          // A loading button is disabled and would lose the focus.
          loading={false}
          aria-busy={action.loading}
          rightSection={action.loading ? <Loader size={14} color="currentColor" /> : <IconChevronDown size={14} />}
          data-action-menu={isOfBar}
        />
      </Menu.Target>
      <Menu.Dropdown className="sr-action-menu">{action.items}</Menu.Dropdown>
    </Menu>
  );
}

/** The rare actions of a section, as `Menu.Item`s behind one small button. */
export function SectionMenu({ id, loading, children }: { id: string; loading?: boolean; children: ReactNode }) {
  const { t } = useTranslation();
  return (
    <MenuButton isOfBar size="compact-sm" loading={loading} items={children} data-testid={`${id}-more`}>
      {t("common.more")}
    </MenuButton>
  );
}

function MenuEntry(action: DeclaredAction) {
  const { id, children, items, href, title } = action;
  if (items) {
    return (
      <fieldset
        className="sr-action-group"
        aria-labelledby={children ? id : undefined}
        data-testid={action["data-testid"]}
      >
        {children && <Menu.Label id={id}>{children}</Menu.Label>}
        {items}
      </fieldset>
    );
  }
  const shared = { children, title, disabled: action.disabled || action.loading, "data-testid": action["data-testid"] };
  return href ? (
    <Menu.Item component="a" href={href} {...shared} />
  ) : (
    <Menu.Item onClick={action.onClick} {...shared} />
  );
}

const entriesOf = (actions: DeclaredAction[]) => actions.map((action) => <MenuEntry key={action.id} {...action} />);

/** Single files come first. The groups stand side by side below them, so that each file takes two clicks. */
function FileEntries({ files }: { files: DeclaredAction[] }) {
  const groups = files.filter((file) => file.items);
  return (
    <>
      {entriesOf(files.filter((file) => !file.items))}
      {groups.length > 0 && <div className="sr-action-columns">{entriesOf(groups)}</div>}
    </>
  );
}

function BarMenu({ actions, ...button }: ActionProps & { actions: DeclaredAction[] }) {
  if (actions.length === 0) return null;
  const tellGroups = () => {
    for (const action of actions) if (action.items) action.onClick?.();
  };
  return <MenuButton {...button} isOfBar loading={actions.some((action) => action.loading)} onClick={tellGroups} />;
}

/** A list, its ticked rows and the subject beside it can show their bars at once. */
const MORE_IDS = { head: "new-more", selection: "selection-more", subject: "action-more" };

/** Whatever else the children render, such as the result of an action, follows the buttons. */
export function ActionBar({ children, scope = "subject" }: { children: ReactNode; scope?: keyof typeof MORE_IDS }) {
  const { t } = useTranslation();
  const [actions, setActions] = useState<DeclaredAction[]>([]);
  const ordered = [...actions].sort(inDocumentOrder);
  const maxButtons = scope === "selection" ? MAX_SELECTION_BUTTONS : MAX_BUTTONS;
  const content = ordered.map(({ children, isMain, place }) => [children, isMain, place]).join();
  const { bar, row, hidden } = useOneRow(content, maxButtons);
  const { main, beside, more, files } = arrangeActions(ordered, maxButtons, hidden);
  const size = scope === "selection" ? "xs" : "sm";
  return (
    <div ref={bar} className="sr-actions sr-action-bar">
      {actions.length > 0 && (
        <fieldset ref={row} className="sr-actions sr-action-buttons" aria-label={t("common.actions")}>
          {(main ? [main, ...beside] : beside).map((action) => (
            <ActionButton key={action.id} {...action} size={size} isMain={action === main} />
          ))}
          <BarMenu actions={more} size={size} items={entriesOf(more)} data-testid={MORE_IDS[scope]}>
            {t("common.more")}
          </BarMenu>
          <BarMenu
            actions={files}
            items={<FileEntries files={files} />}
            leftSection={<IconFileText size={14} />}
            data-testid="export"
          >
            {t("papers.title")}
          </BarMenu>
        </fieldset>
      )}
      <BarContext value={setActions}>{children}</BarContext>
    </div>
  );
}
