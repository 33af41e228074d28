// Hash-based routing. The route lives in the URL fragment, so back, forward and reload work as expected.

import { useState, useSyncExternalStore } from "react";
import { decodeEscapes } from "../format/escapes";

export interface Route {
  /** Path parts, decoded: `["goods", "lots"]`. */
  parts: string[];
  /** The query parameters. */
  query: URLSearchParams;
}

/** A navigation target. */
export interface RouteTarget {
  parts: string[];
  query?: Record<string, string>;
}

function subscribe(listener: () => void): () => void {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

export function parseRoute(hash: string): Route {
  const [path = "", query = ""] = hash.replace(/^#\/?/, "").split("?");
  const parts = path.split("/").filter(Boolean).map(decodeEscapes);
  return { parts, query: new URLSearchParams(query) };
}

export function routeTarget(hash: string): RouteTarget {
  const { parts, query } = parseRoute(hash);
  return { parts, query: Object.fromEntries(query) };
}

export function useRoute(): Route {
  const hash = useSyncExternalStore(subscribe, () => window.location.hash);
  return parseRoute(hash);
}

/** Builds a URL: `routeUrl(["goods", "lots"], { open: subject })`. */
export function routeUrl(parts: string[], query: Record<string, string | null | undefined> = {}): string {
  const params = Object.entries(query).filter((entry): entry is [string, string] => Boolean(entry[1]));
  const tail = params.length ? `?${new URLSearchParams(params)}` : "";
  return `#/${parts.map(encodeURIComponent).join("/")}${tail}`;
}

export function navigate(parts: string[], query: Record<string, string | null | undefined> = {}): void {
  window.location.hash = routeUrl(parts, query);
}

/** Changes the URL without adding a history entry. */
export function replaceRoute(parts: string[], query: Record<string, string | null | undefined> = {}): void {
  const replaced = window.location.hash;
  history.replaceState(null, "", routeUrl(parts, query));
  window.dispatchEvent(new CustomEvent("hashchange", { detail: replaced }));
}

/** The URL that `replaceRoute` has taken out of the history, if that caused this `hashchange`. */
export const replacedUrl = (event: Event): string | undefined =>
  event instanceof CustomEvent ? event.detail : undefined;

/** Sets one parameter of the current URL; an empty value removes it. */
export function setQueryParameter(name: string, value: string): void {
  const { parts, query } = parseRoute(window.location.hash);
  if ((query.get(name) ?? "") !== value) replaceRoute(parts, { ...Object.fromEntries(query), [name]: value });
}

/** A list's filter that is also kept in the URL, so that it is still there on the way back. */
export function useFilterParameter(name: string, unset = ""): [string, (value: string) => void] {
  const [value, setValue] = useState(() => parseRoute(window.location.hash).query.get(name) ?? unset);
  const set = (next: string) => {
    setValue(next);
    setQueryParameter(name, next === unset ? "" : next);
  };
  return [value, set];
}

export const epcUrl = (id: string): string => routeUrl(["epc", id]);
/** A search also finds containers that only EPCIS events name; they have a URI in place of a subject. */
export const subjectUrl = (subject: string): string =>
  /^(https|urn):/.test(subject)
    ? epcUrl(subject)
    : routeUrl([subject.startsWith("consent:") ? "consent" : "subject", subject]);
export const recordUrl = (id: string): string => routeUrl(["record", id]);

/** A number as the name of its subject holds it. */
export const encodeNumber = (number: string): string =>
  encodeURIComponent(number).replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`);
