// A section that a page can do without. While it is empty it is one small button, in a row with its like.

import "./optionalSection.css";
import { IconPlus } from "@tabler/icons-react";
import { type ComponentProps, useEffect, useRef, useState } from "react";
import { Section } from "./Blocks";

interface OptionalSectionProps extends ComponentProps<typeof Section> {
  id: string;
  /** It has no value, no error and no unsaved input. */
  isEmpty: boolean;
}

export function OptionalSection({ isEmpty, ...section }: OptionalSectionProps) {
  const [openedBy, setOpenedBy] = useState<"user" | "content">();
  const box = useRef<HTMLDivElement>(null);
  // Once shown it stays, so that removing its last entry takes nothing from under the pointer.
  if (!isEmpty && !openedBy) setOpenedBy("content");
  useEffect(() => {
    if (openedBy === "user") box.current?.querySelector<HTMLElement>("textarea, input, select, button")?.focus();
  }, [openedBy]);
  if (!openedBy) {
    return (
      <button
        type="button"
        className="sr-folded-section"
        aria-expanded={false}
        onClick={() => setOpenedBy("user")}
        data-testid={`unfold-${section.id}`}
      >
        <IconPlus size={14} aria-hidden="true" />
        {section.title}
      </button>
    );
  }
  return (
    <div ref={box}>
      <Section {...section} />
    </div>
  );
}
