// Folds the empty, optional parts of a form behind one button that names them. Folded parts stay mounted, so that one
// that gets a value or an error appears by itself.

import { IconPlus } from "@tabler/icons-react";
import { createContext, type ReactNode, use, useId, useLayoutEffect, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useTranslation } from "react-i18next";
import { Soft, UnfoldButton } from "../../components/Blocks";
import { joinParts } from "../format/format";
import "./moreFields.css";

interface Fold {
  /** The id of its button. */
  id: string;
  isOpen: boolean;
  /** Lists names on the button, until the returned function is called. */
  list(names: string[]): () => void;
}

/** Null where a form ends, as at a dialog that it opens. */
export const FoldContext = createContext<Fold | null>(null);

export interface FoldablePart {
  key: string;
  /** Without one, the button does not mention the part. */
  name?: string;
  /** It is optional, and has neither a value nor an error. */
  isEmpty: boolean;
}

type FoldAttributes = { hidden: true; "data-fold": string };

/** Returns the attributes that fold a part of the enclosing `MoreFields`, or nothing for a part that is shown. */
export function useFoldedParts(parts: FoldablePart[]): (key: string) => FoldAttributes | undefined {
  const fold = use(FoldContext);
  // A part once shown stays, so nothing vanishes while the user retypes it.
  const shown = useRef(new Set<string>());
  for (const { key, isEmpty } of parts) if (!isEmpty) shown.current.add(key);
  const folded = fold && !fold.isOpen ? parts.filter(({ key }) => !shown.current.has(key)) : [];
  const names = JSON.stringify(folded.flatMap(({ name }) => name ?? []));
  useLayoutEffect(() => (names === "[]" ? undefined : fold?.list(JSON.parse(names))), [fold, names]);
  return (key) =>
    fold && folded.some((part) => part.key === key) ? { hidden: true, "data-fold": fold.id } : undefined;
}

/** A part of a form that is folded while it is empty. */
export function Foldable({ children, ...part }: Omit<FoldablePart, "key"> & { children: ReactNode }) {
  const foldOf = useFoldedParts([{ key: "", ...part }]);
  return <div {...foldOf("")}>{children}</div>;
}

/** Its children, and below them the button for their folded parts. */
export function MoreFields({ children }: { children: ReactNode }) {
  const { t } = useTranslation();
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const [lists, setLists] = useState<string[][]>([]);
  const fold = useMemo(() => {
    const list = (names: string[]) => {
      setLists((all) => [...all, names]);
      return () => setLists((all) => all.filter((one) => one !== names));
    };
    return { id, isOpen, list };
  }, [id, isOpen]);
  const open = () => {
    const first = document.querySelector<HTMLElement>(`[data-fold="${id}"] :is(input, textarea, select, button)`);
    flushSync(() => setOpen(true));
    first?.focus();
  };
  return (
    <FoldContext value={fold}>
      {children}
      {lists.length > 0 && (
        <UnfoldButton id={id} className="sr-unfold sr-more-fields" onClick={open} data-testid="more-fields">
          <IconPlus size={14} aria-hidden="true" />
          {t("forms.more-fields")} <Soft>{joinParts(...new Set(lists.flat()))}</Soft>
        </UnfoldButton>
      )}
    </FoldContext>
  );
}
