// Tests the autosave of drafts.

import { QueryClientProvider } from "@tanstack/react-query";
import { act, renderHook } from "@testing-library/react";
import type { ReactNode } from "react";
import { expect, it } from "vitest";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { mockTransport, READY_SESSION } from "../../test/mock-core";
import { SigningProvider, useSigning } from "../signing/signing";
import { useDraft } from "./draft";

function useForm(values: { number: string }) {
  return { draft: useDraft("sale", { about: null }, null, values, true), signing: useSigning() };
}

it.each([
  { signed: "d1", saves: 1 },
  { signed: null, saves: 2 },
])("stops saving only once its own draft is signed: $signed", async ({ signed, saves }) => {
  const transport = mockTransport(READY_SESSION);
  setTransport(transport);
  const client = createQueryClient();
  const wrapper = ({ children }: { children: ReactNode }) => (
    <QueryClientProvider client={client}>
      <SigningProvider>{children}</SigningProvider>
    </QueryClientProvider>
  );
  const { result, rerender } = renderHook(useForm, { wrapper, initialProps: { number: "SO-1" } });
  await act(() => result.current.draft.save());
  await act(() => result.current.signing.sign({ review: "r1", draft: signed, kind: "sale", count: 1 }));
  rerender({ number: "SO-2" });
  await act(() => result.current.draft.save());
  expect(transport.requests.filter(({ call }) => call === "save-draft")).toHaveLength(saves);
});
