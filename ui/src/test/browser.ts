// Adapts jsdom to the app: adds the browser APIs that it lacks, and caches the one that dominates the tests' run time.

class ResizeObserverStub {
  observe() {}
  unobserve() {}
  disconnect() {}
}

window.ResizeObserver = ResizeObserverStub as unknown as typeof ResizeObserver;
window.matchMedia = (query: string) =>
  ({
    matches: false,
    media: query,
    addEventListener() {},
    removeEventListener() {},
    addListener() {},
    removeListener() {},
  }) as unknown as MediaQueryList;
window.Blob.prototype.arrayBuffer = function read(this: Blob) {
  return new Promise((resolve) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as ArrayBuffer);
    reader.readAsArrayBuffer(this);
  });
};
Object.defineProperty(document, "fonts", { configurable: true, value: new EventTarget() });
window.HTMLElement.prototype.scrollIntoView = () => undefined;
// The virtualised table reads the size of its container.
Object.defineProperty(window.HTMLElement.prototype, "clientHeight", { configurable: true, value: 640 });
Object.defineProperty(window.HTMLElement.prototype, "clientWidth", { configurable: true, value: 900 });

// jsdom matches its whole default stylesheet on every `getComputedStyle`. The tests load no CSS, so an element's style
// follows from its tag, these attributes and what it inherits, and equal elements can share one result.
const STYLE_ATTRIBUTES = ["style", "hidden", "type", "open"];
const INHERITED_PROPERTIES = ["visibility", "pointer-events"];

const computeStyle = window.getComputedStyle.bind(window);
const styleCache = new Map<string, { style: CSSStyleDeclaration; inherited: string }>();

function cachedStyle(element: Element): { style: CSSStyleDeclaration; inherited: string } {
  let key = `${element.parentElement && cachedStyle(element.parentElement).inherited}|${element.localName}`;
  for (const name of STYLE_ATTRIBUTES) key += `|${element.getAttribute(name)}`;
  let entry = styleCache.get(key);
  if (!entry) {
    const style = computeStyle(element);
    entry = { style, inherited: INHERITED_PROPERTIES.map((name) => style.getPropertyValue(name)).join() };
    styleCache.set(key, entry);
  }
  return entry;
}

window.getComputedStyle = (element) => cachedStyle(element).style;
// Testing Library reaches jsdom's own window, of which the global one is a copy.
if (document.defaultView) document.defaultView.getComputedStyle = window.getComputedStyle;
