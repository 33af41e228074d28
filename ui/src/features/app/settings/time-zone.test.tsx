// Tests that the window follows and changes the firm's time zone.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { daysFromToday } from "../../../shared/format/format";
import { presetPeriod } from "../../../shared/list/ListTools";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { matchesZone } from "./zoneSearch";

it("counts days in the session's zone, and changes it on request", async () => {
  const time = "2027-02-28T17:00:00.000Z";
  const session = { ...READY_SESSION, time_zone: "Asia/Shanghai", simulated_clock: true, time };
  const transport = renderPage(session, "#/settings", { "change-time-zone": () => ({}) });
  const field = await screen.findByTestId("settings-time-zone");
  expect(field).toHaveValue("Asia/Shanghai");
  expect(daysFromToday("2027-02-28T15:00:00.000Z")).toBe(-1);
  expect(presetPeriod("this-month", new Date(time))).toEqual({ from: "2027-03-01", to: "2027-03-31" });

  await userEvent.click(field);
  await userEvent.click(await screen.findByText("Europe/Berlin"));
  await userEvent.click(screen.getByText("Change time zone"));
  expect(requestsOf(transport, "change-time-zone")).toEqual([{ call: "change-time-zone", zone: "Europe/Berlin" }]);
});

it("only names the zone to a role that cannot change it", async () => {
  renderPage({ ...READY_SESSION, time_zone: "Asia/Shanghai", time_zone_fixed: true }, "#/settings");
  await screen.findByText(/Change it on the main computer/);
  expect(screen.queryByTestId("settings-time-zone")).toBeNull();
});

it("finds a zone by city, country or offset", () => {
  const zones = ["Asia/Shanghai", "Asia/Hong_Kong", "Europe/Berlin", "Europe/Warsaw"];
  const found = (search: string) => zones.filter((zone) => matchesZone(zone, search));
  for (const search of ["Beijing", "北京", "中国时间"]) expect(found(search)).toEqual(["Asia/Shanghai"]);
  for (const search of ["Germany", "德国", "Deutschland"]) expect(found(search)).toEqual(["Europe/Berlin"]);
  expect(found("波兰")).toEqual(["Europe/Warsaw"]);
  expect(found("hong kong")).toEqual(["Asia/Hong_Kong"]);
  expect(found("UTC+8")).toEqual(["Asia/Shanghai", "Asia/Hong_Kong"]);
});
