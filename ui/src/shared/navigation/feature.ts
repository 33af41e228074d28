// The interface between a feature and the app. Each `index.ts` in `features` declares its pages, forms, navigation and
// commands in this form.

import type { Icon } from "@tabler/icons-react";
import { type ComponentType, lazy, type ReactNode } from "react";
import type { Session, Settings, TimelineEntry, View } from "../../api/generated";
import type { Form } from "../form/spec";
import type { DetailProps } from "../subject/SubjectLoader";
import type { Parts } from "./parts";
import type { Route, RouteTarget } from "./route";

interface PageContext {
  /** The second part of the path: a tab, or the id of what the page shows. */
  id: string;
  query: URLSearchParams;
  settings: Settings;
  onSettings(settings: Settings): void;
}

/** An entry of the navigation rail, labelled `nav.<name>`. */
export interface NavEntry {
  name: string;
  path: string[];
  icon: Icon;
}

/** An entry of the command palette that opens a page. */
export interface PaletteLink {
  key: string;
  labelKey: string;
  href: string;
  /** i18n keys of further terms that it is found by. */
  synonymKeys?: string[];
}

export interface Feature {
  /** Pages by the first part of their path, or by the first two (`orders/contracts`). */
  pages?: Record<string, (context: PageContext) => ReactNode>;
  /** The detail view of each subject type. */
  details?: Partial<Record<View["type"], ComponentType<DetailProps>>>;
  forms?: Form[];
  /**
   * The form that replaces or amends one of the feature's records, which is about `subject`; null if it can only be
   * voided. By default a record that can be voided is entered again in the declared form of its kind.
   */
  correction?(entry: TimelineEntry, subject: string): RouteTarget | null | undefined;
  /** What it shows on screens that cannot import it. */
  parts?: Partial<Parts>;
  nav?: NavEntry;
  /** Tabs that the palette opens directly. */
  tabs?: PaletteLink[];
  /** The palette's commands, as far as they are allowed now. */
  commands?(session: Session, route: Route): PaletteLink[];
}

/** A component that is loaded when first shown, to save memory. */
export const lazyComponent = <Props>(load: () => Promise<ComponentType<Props>>) =>
  lazy(async () => ({ default: await load() }));
