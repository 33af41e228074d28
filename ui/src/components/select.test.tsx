// Tests when a picker renders its options, and how it is cleared.

import { MantineProvider } from "@mantine/core";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import { Select } from "./Select";

it("has all options only with the focus, and the arrow keys start at the chosen one", async () => {
  const user = userEvent.setup();
  const onChange = vi.fn();
  render(
    <MantineProvider env="test">
      <Select data={["CNY", "EUR", "USD"]} value="EUR" onChange={(value) => onChange(value)} />
    </MantineProvider>,
  );
  expect(screen.queryByText("USD")).toBeNull();
  await user.tab();
  await user.keyboard("{ArrowDown}{ArrowDown}{Enter}");
  expect(onChange).toHaveBeenCalledWith("USD");
  await user.tab();
  expect(screen.queryByText("USD")).toBeNull();
});

it("keeps an option that is chosen again, and clears it with Delete", async () => {
  const user = userEvent.setup();
  const onChange = vi.fn();
  render(
    <MantineProvider env="test">
      <Select data={["CNY", "EUR"]} value="EUR" clearable onChange={(value) => onChange(value)} />
    </MantineProvider>,
  );
  await user.tab();
  await user.keyboard("{ArrowDown}");
  await user.click(screen.getByText("EUR"));
  expect(onChange).not.toHaveBeenCalledWith(null);
  await user.keyboard("{Delete}");
  expect(onChange).toHaveBeenLastCalledWith(null);
});

it("takes the only option that a search leaves on Enter, and none of several", async () => {
  const user = userEvent.setup();
  const onChange = vi.fn();
  render(
    <MantineProvider env="test">
      <Select data={["Delayed", "Departed"]} value={null} searchable onChange={(value) => onChange(value)} />
    </MantineProvider>,
  );
  await user.tab();
  await user.keyboard("de{Enter}");
  expect(onChange).not.toHaveBeenCalled();
  await user.keyboard("p{Enter}");
  expect(onChange).toHaveBeenCalledExactlyOnceWith("Departed");
});
