// Tests what `call` makes of the core's errors.

import { expect, it } from "vitest";
import { call, setTransport } from "./host";

it.each([
  ["bad-call", null],
  ["bad-limit", "limit"],
])("gives a form the error %s with the field %s", async (code, field) => {
  setTransport({ send: () => Promise.reject({ code, field: "limit" }), listen: () => () => {} });
  await expect(call({ call: "session" })).rejects.toEqual({ code, field });
});
