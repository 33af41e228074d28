// Makes a double click on a button one click. The second would repeat its action before the page has disabled it, or
// press the button that has taken its place.

/** Applies until the returned function is called. Icons, such as those that turn a page, count every click. */
export function ignoreSecondClicks(): () => void {
  const click = (event: MouseEvent) => {
    const isButton = event.target instanceof Element && event.target.closest(".mantine-Button-root") !== null;
    if (event.detail < 2 || !isButton) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  window.addEventListener("click", click, true);
  return () => window.removeEventListener("click", click, true);
}
