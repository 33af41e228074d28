// Tests the place field and the handling of times in their place's zone.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, renderHook, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { type ReactNode, useState } from "react";
import { afterEach, describe, expect, it } from "vitest";
import type { Place, PlaceMatch } from "../../api/generated";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { i18next } from "../../app/i18n";
import { mockTransport, READY_SESSION } from "../../test/mock-core";
import { assembleBody, dateInputInDays, isEdited, parseInstant } from "../form/assemble";
import { toFormValues } from "../form/fill";
import { likeliestFirst, PlaceField } from "../form/PlaceField";
import { DateTimeField } from "../form/pickers";
import type { Field, FormValues } from "../form/spec";
import { Departure } from "../list/listColumns";
import { MemberValue } from "../records/RecordBody";
import { offsetAtWallTime } from "../time/zones";
import { useFormats } from "./format";

const DUISBURG = { name: "Duisburg", country: "DE", locode: "DEDUI", point: { lat_e6: 51_430_000, lon_e6: 6_770_000 } };
const XIAN = { name: "Xi'an", country: "CN", locode: "CNXIA" };
const ZONES: Record<string, string> = { DEDUI: "Europe/Berlin", CNXIA: "Asia/Shanghai" };
const DUE_FIELD: Field = { path: "due", type: "time", endOfDay: true };

function renderWithProviders(children: ReactNode, matches?: PlaceMatch[]) {
  const transport = mockTransport(READY_SESSION);
  if (matches) transport.overrides.places = () => matches;
  transport.overrides.locate = ({ places }) =>
    places.map((one) => ({ point: null, zone: ZONES[one.locode ?? ""] ?? null }));
  setTransport(transport);
  render(
    <QueryClientProvider client={createQueryClient()}>
      <MantineProvider env="test">{children}</MantineProvider>
    </QueryClientProvider>,
  );
}

afterEach(() => i18next.changeLanguage("en"));

let enteredValues: FormValues = {};

function TestForm(props: { start?: FormValues; isEvent?: boolean }) {
  const [values, setValues] = useState(props.start ?? {});
  enteredValues = values;
  const control = (path: string) => ({
    label: path,
    path,
    required: false,
    error: undefined,
    value: values[path],
    set: (value: unknown) => setValues({ ...values, [path]: value }),
  });
  return (
    <>
      <PlaceField {...control("place")} />
      <DateTimeField {...control("due")} place={values.place as Place | undefined} signsOffset={props.isEvent} />
    </>
  );
}

it("an untouched event time gets the offset of its place, which is no edit", async () => {
  const start = { place: XIAN, due: { text: "2026-12-27 22:24", zone: "+00:00" } };
  renderWithProviders(<TestForm start={start} isEvent />);
  await waitFor(() => expect(enteredValues.due).toEqual({ text: "2026-12-28 06:24", zone: "+08:00" }));
  expect(isEdited(start, enteredValues)).toBe(false);
  expect(isEdited(start, { ...start, due: { ...start.due, zone: "+08:00" } })).toBe(true);
});

describe("the place field", () => {
  it("accepts free text and stores a match under its localised name", async () => {
    await i18next.changeLanguage("zh");
    renderWithProviders(<TestForm />);
    await userEvent.type(screen.getByTestId("field-place"), "duis");
    expect(enteredValues.place).toEqual({ name: "duis" });
    await userEvent.click(await screen.findByRole("option", { name: /杜伊斯堡 \(DEDUI\)/ }));
    expect(enteredValues.place).toEqual({ ...DUISBURG, name: "杜伊斯堡" });
    expect(screen.getByTestId("field-place")).toHaveValue("杜伊斯堡 (DEDUI)");
  });

  it("tells equal names apart and offers the likeliest first", async () => {
    await i18next.changeLanguage("zh");
    const names = { CNNBO: "Ningbo", CNNBG: "Ningbo Pt", CNNGB: "Ningbo Lishe International Apt" };
    const matches = Object.entries(names).map(([locode, name]) => ({
      place: { name: "Ningbo", country: "CN", locode },
      official_name: name,
      region: null,
    }));
    renderWithProviders(<TestForm />, matches);
    await userEvent.type(screen.getByTestId("field-place"), "宁波");
    const options = (await screen.findAllByRole("option", { name: /宁波/ })).map((one) => one.textContent);
    expect(options.join()).toMatch(/CNNBG.*港口.*CNNBO.*城市.*CNNGB.*机场/);
    const first = (["town", "airport", "rail"] as const).map((one) => likeliestFirst(matches, one)[0]?.place.locode);
    expect(first).toEqual(["CNNBO", "CNNGB", "CNNBO"]);
  });
});

describe("a day without a time", () => {
  it("ends at its place's midnight, even if chosen later", async () => {
    renderWithProviders(<TestForm />);
    await userEvent.type(screen.getByTestId("field-due"), "2027-07-01");
    await userEvent.type(screen.getByTestId("field-place"), "DEDUI");
    await userEvent.click(await screen.findByRole("option", { name: /Duisburg/ }));
    await waitFor(() =>
      expect(assembleBody([DUE_FIELD], enteredValues).body).toEqual({ due: "2027-07-01T21:59:59.999Z" }),
    );
  });

  it.each(["15T15:59", "15T22:59", "16T06:59"])("is the same day for every reader and round-trips", (end) => {
    const due = `2031-03-${end}:59.999Z`;
    const f = renderHook(() => useFormats()).result.current;
    expect([f.time(due), f.zoned(due), f.zoned(due, "Asia/Tokyo"), f.day(due)]).toEqual(Array(4).fill("15 Mar 2031"));
    expect(toFormValues([DUE_FIELD], { due })).toMatchObject({ due: { text: "2031-03-15" } });
    expect(assembleBody([DUE_FIELD], toFormValues([DUE_FIELD], { due })).body).toEqual({ due });
  });

  it("is not overdue today and shows no 00:00", () => {
    expect(Date.parse(String(assembleBody([DUE_FIELD], { due: dateInputInDays(0) }).body.due))).toBeGreaterThanOrEqual(
      Date.now(),
    );
    const f = renderHook(() => useFormats()).result.current;
    const at = { time: String(parseInstant("2031-03-15", "+08:00")), zone: "+08:00" };
    expect(f.when(at, "Europe/Berlin")).toBe("15 Mar 2031");
  });

  it("is ordered after an earlier time on the same day", () => {
    const at = (text: string) => ({ text, zone: "+00:00" });
    const legs = [
      { place: XIAN, departs: at("2027-03-15") },
      { place: XIAN, mode: "truck", arrives: at("2027-03-15 14:00"), departs: at("2027-03-15") },
      { place: DUISBURG, mode: "rail", arrives: at("2027-04-02") },
    ];
    expect(assembleBody([{ path: "legs", type: "flow" }], { legs }).body.legs).toMatchObject([
      { departs: "2027-03-15T00:00:00.000Z", arrives: "2027-03-15T14:00:00.000Z" },
      { departs: "2027-03-15T23:59:59.999Z", arrives: "2027-04-02T23:59:59.999Z" },
    ]);
  });
});

describe("a shipment's departure", () => {
  it("is marked if only planned, and empty if unknown", () => {
    const date = "2031-03-01";
    const planned = "2031-03-15";
    renderWithProviders(
      <p data-testid="days">
        <Departure date={date} />|<Departure planned={planned} />|<Departure planned={planned} departed="2031-03-16" />
      </p>,
    );
    expect(screen.getByTestId("days")).toHaveTextContent("|Planned 15 Mar 2031|16 Mar 2031");
    expect(screen.getByTestId("days").querySelectorAll("time")).toHaveLength(2);
  });
});

describe("a time", () => {
  it("of a record is shown in its place's zone", async () => {
    const leg = { from: XIAN, to: DUISBURG, departs: "2031-03-15T00:00:00.000Z", arrives: "2031-04-02T10:00:00.000Z" };
    renderWithProviders(
      <MemberValue name="leg" value={leg} names={{}} kind="logistics.shipment-planned" field={undefined} />,
    );
    expect(await screen.findByText(/15 Mar 2031.*08:00 \(\+08:00\)/)).toBeVisible();
    expect(await screen.findByText(/2 Apr 2031.*12:00 \(\+02:00\)/)).toBeVisible();
  });

  it("in a form is shown in its place's zone, unchanged", async () => {
    const start = { place: DUISBURG, due: { text: "2027-01-15 19:00", zone: "+08:00" } };
    renderWithProviders(<TestForm start={start} />);
    await waitFor(() => expect(screen.getByTestId("field-due")).toHaveValue("2027-01-15 12:00"));
    expect(enteredValues).toBe(start);
  });

  it("uses the UTC offset of its own date", () => {
    const zones = ["2027-03-28T01:30", "2027-03-28T03:30"].map((wall) => offsetAtWallTime(wall, "Europe/Berlin"));
    expect([...zones, offsetAtWallTime("2027-01-01T00:00", "Asia/Kolkata")]).toEqual(["+01:00", "+02:00", "+05:30"]);
  });
});
