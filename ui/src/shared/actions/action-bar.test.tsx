// The action bar: which actions get a button, and how the keyboard reaches the rest.

import { MantineProvider, Menu } from "@mantine/core";
import { render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { type ReactNode, useState } from "react";
import { expect, it, vi } from "vitest";
import { Action, ActionBar } from "../../components/ActionBar";
import { axeViolations } from "../../test/render";
import { Dialog } from "../inputs/controls";

const labels = (role: string) => screen.getAllByRole(role).map((element) => element.textContent);

function Bar({ isLoaded, onCancel }: { isLoaded?: boolean; onCancel?(): void }) {
  return (
    <MantineProvider env="test">
      <ActionBar>
        {isLoaded && <Action>Receive</Action>}
        <Action isMain>Ship</Action>
        <Action isMain>Invoice</Action>
        <Action onClick={onCancel}>Cancel</Action>
        <Action isPinned>Edit</Action>
        <Action place="files" items={<Menu.Item>CMR</Menu.Item>}>
          Transport
        </Action>
      </ActionBar>
    </MantineProvider>
  );
}

it("shows one main button and three beside it, in the declared order however late an action loads", () => {
  const { rerender } = render(<Bar />);
  expect(labels("button")).toEqual(["Ship", "Invoice", "Cancel", "Edit", "Documents"]);
  expect(document.querySelectorAll("[data-variant=filled]")).toHaveLength(1);
  rerender(<Bar isLoaded />);
  expect(labels("button")).toEqual(["Ship", "Receive", "Edit", "More", "Documents"]);
});

it("reaches both menus by keyboard, and returns the focus to their button", async () => {
  const onCancel = vi.fn();
  render(<Bar isLoaded onCancel={onCancel} />);
  const more = screen.getByRole("button", { name: "More" });
  more.focus();
  await userEvent.keyboard("{Enter}");
  await waitFor(() => expect(more).not.toHaveFocus());
  expect(labels("menuitem")).toEqual(["Invoice", "Cancel"]);
  await userEvent.keyboard("{ArrowDown}{Enter}");
  expect(onCancel).toHaveBeenCalledOnce();
  expect(more).toHaveFocus();
  await userEvent.keyboard("{Tab}{Enter}");
  expect(await screen.findByRole("group", { name: "Transport" })).toHaveTextContent("CMR");
  expect(await axeViolations()).toEqual([]);
});

it("has no More for a single action, but for a single group", () => {
  const barWith = (items?: ReactNode) => (
    <MantineProvider env="test">
      <ActionBar>
        <Action place="more" items={items}>
          Archive
        </Action>
        <Action>Edit</Action>
      </ActionBar>
    </MantineProvider>
  );
  const { rerender } = render(barWith());
  expect(labels("button")).toEqual(["Edit", "Archive"]);
  rerender(barWith(<Menu.Item>Now</Menu.Item>));
  expect(labels("button")).toEqual(["Edit", "More"]);
});

function Split() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Action place="more" onClick={() => setOpen(true)}>
        Split
      </Action>
      {isOpen && <Dialog opened title="Split" onClose={() => setOpen(false)} />}
    </>
  );
}

it("keeps a dialog open after its menu has closed, and then returns the focus", async () => {
  render(
    <MantineProvider env="test">
      <ActionBar>
        <Split />
        <Action place="more">Merge</Action>
      </ActionBar>
    </MantineProvider>,
  );
  const more = screen.getByRole("button", { name: "More" });
  await userEvent.click(more);
  await userEvent.click(screen.getByRole("menuitem", { name: "Split" }));
  expect(screen.queryByRole("menu")).toBeNull();
  await userEvent.click(await screen.findByRole("button", { name: "Close" }));
  expect(more).toHaveFocus();
});
