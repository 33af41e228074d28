// Turns off what a web view does by itself and would take the user's input away.

import { useEffect } from "react";
import { isTauri } from "../api/host";

/** A file dropped beside a drop zone would be opened in place of the app. */
function refuseStrayFile(event: DragEvent): void {
  const isTaken = event.defaultPrevented || (event.target instanceof HTMLInputElement && event.target.type === "file");
  if (isTaken || !event.dataTransfer?.types.includes("Files")) return;
  event.preventDefault();
  event.dataTransfer.dropEffect = "none";
}

export function refuseReload(event: KeyboardEvent): void {
  // Windows reports AltGr as Ctrl and Alt.
  const isCtrlR =
    (event.ctrlKey || event.metaKey) && !event.altKey && (/^r$/i.test(event.key) || event.code === "KeyR");
  if (isCtrlR || event.key === "F5" || event.key === "BrowserRefresh") event.preventDefault();
}

const TEXT_INPUT = 'textarea, input:not([type="checkbox"], [type="radio"], [type="file"], [type="range"])';

/** The menu of a page has Back, Reload and Save as. That of text has Copy and Paste, and stays. */
function refusePageMenu(event: MouseEvent): void {
  const { target, clientX: x, clientY: y } = event;
  if (target instanceof Element && target.matches(TEXT_INPUT)) return;
  const selection = window.getSelection();
  const boxes = selection?.toString() ? [...selection.getRangeAt(0).getClientRects()] : [];
  if (!boxes.some((box) => box.left <= x && x <= box.right && box.top <= y && y <= box.bottom)) event.preventDefault();
}

export function useWithoutBrowserDefaults(): void {
  useEffect(() => {
    window.addEventListener("dragover", refuseStrayFile);
    window.addEventListener("drop", refuseStrayFile);
    if (isTauri()) {
      window.addEventListener("keydown", refuseReload, true);
      window.addEventListener("contextmenu", refusePageMenu);
    }
    return () => {
      window.removeEventListener("dragover", refuseStrayFile);
      window.removeEventListener("drop", refuseStrayFile);
      window.removeEventListener("keydown", refuseReload, true);
      window.removeEventListener("contextmenu", refusePageMenu);
    };
  }, []);
}
