// Supplies the functions that the pages and their libraries use and that phones of 2020 lack. A page imports it first.

function supply(owner: object, name: string, value: unknown): void {
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

function at(this: ArrayLike<unknown>, index: number): unknown {
  return this[index < 0 ? this.length + index : index];
}

supply(Array.prototype, "at", at);
supply(Uint8Array.prototype, "at", at);

supply(Array.prototype, "findLast", function (this: unknown[], isWanted: (one: unknown) => boolean) {
  return [...this].reverse().find((one) => isWanted(one));
});

supply(Object, "hasOwn", (owner: object, name: string) => Object.getOwnPropertyDescriptor(owner, name) !== undefined);

// Only as the pages use it, with two plain texts.
supply(String.prototype, "replaceAll", function (this: string, from: string, to: string) {
  return this.split(from).join(to);
});

supply(Element.prototype, "replaceChildren", function (this: Element, ...children: (Node | string)[]) {
  this.textContent = "";
  this.append(...children);
});

// A country is then shown by its code.
supply(
  Intl,
  "DisplayNames",
  class {
    of(code: string): string {
      return code;
    }
  },
);
