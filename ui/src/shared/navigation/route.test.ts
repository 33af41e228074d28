import { expect, it } from "vitest";
import { parseRoute } from "./route";

it("reads a link that was cut off within an escape", () => {
  expect(parseRoute("#/subject/order%3Adid%3").parts).toEqual(["subject", "order%3Adid%3"]);
  expect(parseRoute("#/subject/order%3Adid").parts).toEqual(["subject", "order:did"]);
});
