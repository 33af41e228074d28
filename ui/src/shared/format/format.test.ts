// Tests the localised formatting of places and times.

import { renderHook } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { i18next } from "../../app/i18n";
import { setSimulatedTime } from "../time/clock";
import { utcOffset } from "../time/zones";
import { daysFromToday, useFormats } from "./format";

describe("places", () => {
  const read = async (language: string) => {
    await i18next.changeLanguage(language);
    return renderHook(() => useFormats()).result.current;
  };
  const PORT = { name: "Changchun International Land Port", country: "CN", locode: "CNCGC" };
  const MILL = { name: "Jilin, Xuerong mill (吉林雪绒工厂)", country: "CN" };

  it.each([
    ["en", "Changchun", "Changchun International Land Port (CNCGC)"],
    ["de", "Changchun", "Changchun International Land Port (CNCGC)"],
    ["zh", "长春", "长春 (CNCGC) · Changchun International Land Port"],
  ])("are localised in %s without losing the entered name", async (language, town, full) => {
    const f = await read(language);
    expect(f.town(PORT)).toBe(town);
    expect(f.place(PORT)).toBe(full);
  });

  it("in two scripts show the reader's script", async () => {
    expect((await read("en")).town(MILL)).toBe("Jilin, Xuerong mill");
    expect((await read("zh")).town(MILL)).toBe("吉林雪绒工厂");
    expect((await read("de")).place(MILL)).toBe(MILL.name);
  });

  it("translates a country that stands for a place", async () => {
    expect((await read("zh")).place({ name: "China", country: "CN" })).toBe("中国");
  });
});

describe("times", () => {
  it("use the place's or the reader's zone and name it", async () => {
    await i18next.changeLanguage("en");
    const f = renderHook(() => useFormats()).result.current;
    const iso = "2026-11-15T11:00:00.000Z";
    expect(f.when({ time: iso, zone: "+08:00" })).toMatch(/19:00 \(\+08:00\)$/);
    const own = utcOffset(new Date(iso));
    expect(f.zoned(iso)).toBe(`${f.time(iso)} (${own})`);
    // In the reader's own zone both formats agree.
    expect(f.zoned(iso)).toBe(f.when({ time: iso, zone: own }));
  });

  it("count a due day in calendar days, and give a date its year on request", async () => {
    await i18next.changeLanguage("en");
    const f = renderHook(() => useFormats()).result.current;
    for (const hour of [0, 7, 23]) {
      setSimulatedTime(new Date(2026, 11, 27, hour).toISOString());
      const distances = ["2026-11-01", "2026-12-27"].map((day) => f.ago(`${day}T23:59:59.999Z`));
      setSimulatedTime(null);
      expect(distances).toEqual(["56 days ago", "today"]);
    }
    const year = new Date().getFullYear();
    const paid = { time: `${year}-01-01T00:00:00.000Z`, zone: "+00:00" };
    expect([f.when(paid), f.when(paid, undefined, true)]).toEqual(["1 Jan", `1 Jan ${year}`]);
  });
});

it("knows the offset of Kazakhstan before and after its change", () => {
  const offsets = ["2024-02-29T17:59:00Z", "2024-02-29T18:00:00Z"].map((at) => utcOffset(new Date(at), "Asia/Almaty"));
  expect(offsets).toEqual(["+06:00", "+05:00"]);
});

it("counts calendar days, whatever the time of day", () => {
  setSimulatedTime(new Date(2026, 11, 29, 1).toISOString());
  const days = [new Date(2027, 0, 10, 23), new Date(2026, 11, 27, 23)].map((time) => daysFromToday(time.toISOString()));
  setSimulatedTime(null);
  expect(days).toEqual([12, -2]);
});
