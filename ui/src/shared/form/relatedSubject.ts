// Loads the second subject from which a form takes its initial values.

import { useRef } from "react";
import type { Detail } from "../../api/generated";
import { useSubject } from "../../api/hooks";
import type { Form } from "./spec";

/**
 * The detail of the subject that `Form.relatedSubject` names: undefined while loading, null if there is none or it is
 * not visible to us.
 */
export function useRelatedSubject(
  form: Form,
  detail: Detail | undefined,
  isNewForm: boolean,
): Detail | null | undefined {
  const subject = (isNewForm && detail && form.relatedSubject?.(detail)) || null;
  const query = useSubject(subject);
  // Wait for a fresh reply rather than start from the cache. Later refetches must not unmount the form.
  const loaded = useRef(false);
  if (subject && !query.isFetching) loaded.current = true;
  return subject && !loaded.current ? undefined : (query.data ?? null);
}
