// Tests where the banners of a subject's page are drawn.

import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { Banner, DetailPage, DetailTop, Section } from "./Blocks";
import { NoticeArea } from "./NoticeArea";

const page = (hasOwnArea: boolean) => (
  <DetailPage subject="s">
    <Banner tone="late" title="Above" />
    {hasOwnArea && <NoticeArea />}
    <DetailTop>
      <Banner tone="late" title="Top" />
      <Banner tone="refused" title="Failed" isInline />
    </DetailTop>
    <Section title="Lines">
      <Banner tone="late" title="Of a line" />
    </Section>
    <Banner tone="late" title="Below" />
  </DetailPage>
);

const areas = () => [...document.querySelectorAll(".sr-notices")].map((area) => area.textContent);

it("collects the notices of a page in its first area, and leaves errors and those of a section in place", () => {
  const { rerender } = render(page(false));
  expect(areas()).toEqual(["AboveTopBelow"]);
  expect(screen.getByRole("region", { name: "Lines" })).toHaveTextContent("Of a line");
  expect(screen.getByText("Failed")).toBeVisible();
  rerender(page(true));
  expect(areas()).toEqual(["AboveTopBelow", ""]);
  rerender(page(false));
  expect(areas()).toEqual(["AboveTopBelow"]);
});
