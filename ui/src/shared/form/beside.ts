// What a form begins with beside its subject.

import { useRef } from "react";
import type { Detail } from "../../api/generated";
import { useCall } from "../../api/hooks";
import type { Form } from "./spec";

/** The page of what `Form.beside` names; undefined until it is here, null where there is none or we may not see it. */
export function useBeside(form: Form, detail: Detail | undefined, fresh: boolean): Detail | null | undefined {
  const subject = (fresh && detail && form.beside?.(detail)) || null;
  const page = useCall({ call: "open", subject: subject ?? "" }, { enabled: subject !== null });
  // An old answer is not begun with; once the form is there, no newer one takes it away.
  const begun = useRef(false);
  if (subject && !page.isFetching) begun.current = true;
  return subject && !begun.current ? undefined : (page.data ?? null);
}
