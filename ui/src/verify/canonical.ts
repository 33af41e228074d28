// Strict parser and serialiser for the protocol's canonical JSON (section 1).

import { utf8 } from "./bytes";
import { ensure, Refusal } from "./refusal";
import { isPermitted } from "./unicode";

/** Objects are Maps, so that no key (`__proto__`, `1`) is special or gets reordered. */
export type JsonObject = ReadonlyMap<string, Json>;
/** A value of the protocol's restricted JSON. Numbers are safe integers. */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject;

/** Maximum nesting depth of records, headers, certificates and states. */
export const MAX_DEPTH = 16;
/** Maximum nesting depth of an evidence file. */
export const MAX_EVIDENCE_DEPTH = 24;

const NUMBER_PATTERN = /-?(?:0|[1-9][0-9]*)/y;
/** The characters that may follow a number; any other (`.`, `e`, a digit after 0) makes it non-canonical. */
const NUMBER_TERMINATORS = new Set([",", "]", "}", undefined]);

/**
 * Parses canonical bytes (protocol, section 1) strictly. Any other encoding of the same value is refused, so accepted
 * bytes equal their canonical form.
 */
export function parseCanonical(bytes: Uint8Array, maxDepth: number): Json {
  let text: string;
  try {
    text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new Refusal("utf8", "file");
  }
  return new CanonicalReader(text, maxDepth).readDocument();
}

class CanonicalReader {
  private position = 0;
  private readonly text: string;
  private readonly maxDepth: number;

  constructor(text: string, maxDepth: number) {
    this.text = text;
    this.maxDepth = maxDepth;
  }

  readDocument(): Json {
    const value = this.readValue(0);
    ensure(this.position === this.text.length, this.unexpectedCharCode(), this.location());
    return value;
  }

  private location(): string {
    return `character ${this.position}`;
  }

  private unexpectedCharCode(): "white-space" | "syntax" {
    return /[ \t\r\n]/.test(this.text[this.position] ?? "") ? "white-space" : "syntax";
  }

  private readValue(depth: number): Json {
    const first = this.text[this.position];
    switch (first) {
      case "{":
        return this.readObject(depth + 1);
      case "[":
        return this.readArray(depth + 1);
      case '"':
        return this.readString();
      case "t":
        return this.readLiteral("true", true);
      case "f":
        return this.readLiteral("false", false);
      case "n":
        return this.readLiteral("null", null);
      default:
        return this.readNumber();
    }
  }

  private readLiteral<T extends boolean | null>(word: string, value: T): T {
    ensure(this.text.startsWith(word, this.position), "syntax", this.location());
    this.position += word.length;
    return value;
  }

  private readNumber(): number {
    NUMBER_PATTERN.lastIndex = this.position;
    const found = NUMBER_PATTERN.exec(this.text)?.[0];
    ensure(found !== undefined, this.unexpectedCharCode(), this.location());
    const value = Number(found);
    ensure(found !== "-0" && Number.isSafeInteger(value), "number", this.location());
    this.position += found.length;
    const next = this.text[this.position];
    ensure(
      NUMBER_TERMINATORS.has(next),
      this.unexpectedCharCode() === "white-space" ? "white-space" : "number",
      this.location(),
    );
    return value;
  }

  /** Consumes the expected character. */
  private consume(expected: string): void {
    ensure(this.text[this.position] === expected, this.unexpectedCharCode(), this.location());
    this.position += 1;
  }

  private readArray(depth: number): readonly Json[] {
    ensure(depth <= this.maxDepth, "depth", this.location());
    this.consume("[");
    const elements: Json[] = [];
    if (this.text[this.position] === "]") {
      this.position += 1;
      return elements;
    }
    for (;;) {
      elements.push(this.readValue(depth));
      if (this.text[this.position] === "]") break;
      this.consume(",");
    }
    this.position += 1;
    return elements;
  }

  private readObject(depth: number): JsonObject {
    ensure(depth <= this.maxDepth, "depth", this.location());
    this.consume("{");
    const members = new Map<string, Json>();
    if (this.text[this.position] === "}") {
      this.position += 1;
      return members;
    }
    let previous: string | null = null;
    for (;;) {
      const start = this.location();
      const key = this.readString();
      // JavaScript compares strings by UTF-16 code units, which is the order of RFC 8785, 3.2.3. Strictly ascending
      // keys are sorted and unique.
      ensure(previous === null || previous < key, "key-order", start);
      previous = key;
      this.consume(":");
      members.set(key, this.readValue(depth));
      if (this.text[this.position] === "}") break;
      this.consume(",");
    }
    this.position += 1;
    return members;
  }

  private readString(): string {
    this.consume('"');
    const start = this.position;
    let escaped = false;
    for (;;) {
      const unit = this.text.charCodeAt(this.position);
      ensure(!Number.isNaN(unit), "syntax", this.location());
      if (unit === 0x22) break;
      if (unit === 0x5c) {
        const next = this.text[this.position + 1];
        ensure(next === '"' || next === "\\", "escape", this.location());
        escaped = true;
        this.position += 1;
      }
      this.position += 1;
    }
    const raw = this.text.slice(start, this.position);
    this.position += 1;
    const content = escaped ? raw.replace(/\\(["\\])/g, "$1") : raw;
    checkText(content, `character ${start}`);
    return content;
  }
}

/** Refuses text that contains a character forbidden by section 1 or is not in Normalization Form C. */
function checkText(text: string, where: string): void {
  let triviallyNormalised = true;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit >= 0x20 && unit < 0x7f) continue;
    const point = text.codePointAt(i) ?? 0;
    ensure(isPermitted(point), "character", where);
    if (point > 0xffff) i += 1;
    // Below U+0300 every code point is its own NFC in any context.
    if (point >= 0x300) triviallyNormalised = false;
  }
  ensure(triviallyNormalised || text.normalize("NFC") === text, "normal-form", where);
}

/** Canonical bytes of a value. */
export function canonicalBytes(value: Json): Uint8Array {
  return utf8(canonicalText(value));
}

/** Serialises a value whose strings were already validated by the parser. */
export function canonicalText(value: Json): string {
  if (value === null || typeof value === "boolean") return String(value);
  if (typeof value === "number") {
    ensure(Number.isSafeInteger(value) && !Object.is(value, -0), "number", String(value));
    return String(value);
  }
  if (typeof value === "string") return quoteString(value);
  if (isArray(value)) return `[${value.map(canonicalText).join(",")}]`;
  const keys = [...value.keys()].sort(byCodeUnits);
  return `{${keys.map((key) => `${quoteString(key)}:${canonicalText(value.get(key) ?? null)}`).join(",")}}`;
}

function byCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function quoteString(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&")}"`;
}

/** Nesting depth: 0 for a scalar, 1 for an object or array of scalars. */
export function depthOf(value: Json): number {
  if (value === null || typeof value !== "object") return 0;
  let deepest = 0;
  for (const part of isArray(value) ? value : value.values()) deepest = Math.max(deepest, depthOf(part));
  return deepest + 1;
}

/** Narrows to an array. */
export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** Narrows to an object. */
export function isObject(value: Json): value is JsonObject {
  return value instanceof Map;
}

/** The object without one member. */
export function omitMember(object: JsonObject, key: string): JsonObject {
  const rest = new Map(object);
  rest.delete(key);
  return rest;
}
