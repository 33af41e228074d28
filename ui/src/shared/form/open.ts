// Navigation helpers that open a form. The URL carries the prefilled body as `said` and the private fields as
// `confided`; drafts store such URLs, so these names are fixed.

import { navigate, routeUrl } from "../navigation/route";
import type { Body } from "../records/payload";

/** The URL of a form, optionally about a subject. */
export const formPageUrl = (kind: string, about?: string): string => routeUrl(["form", kind], { about });
export const openForm = (kind: string, about?: string): void => navigate(["form", kind], { about });
/** Opens a form prefilled with members of the body. */
export const openPrefilled = (kind: string, body: Body, options: PrefillOptions = {}): void => {
  const { privateValues, ...rest } = options;
  navigate(["form", kind], {
    ...rest,
    said: JSON.stringify(body),
    confided: privateValues && JSON.stringify(privateValues),
  });
};

/** Opens the form that amends a subject, or only sets its status, and returns to the current page afterwards. */
export const openEditForm = (kind: string, about: string, lifecycle?: string): void =>
  navigate(["form", kind], { about, back: window.location.hash, said: lifecycle && JSON.stringify({ lifecycle }) });

interface PrefillOptions {
  /** The subject that the form is about. */
  about?: string;
  /** Prefilled private fields. */
  privateValues?: Body;
  /** The rejected record that this one resubmits. */
  again?: string;
  /** The URL to return to after signing. */
  back?: string;
}
