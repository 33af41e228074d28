// Turns the bundled Markdown into HTML. An address is a path from the repository's root, with or without an anchor.

import GithubSlugger from "github-slugger";
import { Marked } from "marked";

const ROOT = "../../../../";

/** The guide and the references that it links to, each loaded when it is read. `base/build.rs` lists them too. */
const FILES: Record<string, () => Promise<string>> = {
  ...import.meta.glob<string>("../../../../docs/**/*.md", { query: "?raw", import: "default" }),
  // For a pattern in the root, the bundler would search `target/` too, and follow Wine's link to the whole disk.
  "../../../../CHANGELOG.md": async () => (await import("../../../../CHANGELOG.md?raw")).default,
  "../../../../SECURITY.md": async () => (await import("../../../../SECURITY.md?raw")).default,
};

/** The URLs of the guide's pictures in the bundle. */
const PICTURES = import.meta.glob<string>("../../../../docs/pictures/*/*.png", {
  query: "?url",
  import: "default",
  eager: true,
});

export const guidePath = (page: string, language: string) =>
  `docs/guide/${language === "en" ? "" : `${language}/`}${page}.md`;

export function splitAddress(address: string): { path: string; anchor: string } {
  const [path = "", anchor = ""] = address.split("#");
  return { path, anchor };
}

const escapeHtml = (text: string) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

function resolveAddress(from: string, href: string): string {
  const url = new URL(href, `file:///${from}`);
  return url.protocol === "file:" ? decodeURIComponent(url.pathname.slice(1) + url.hash) : href;
}

/** A picture that is not bundled shows its description. */
function renderPicture(from: string, href: string, description: string): string {
  const address = resolveAddress(from, href);
  const url = PICTURES[ROOT + address];
  return url
    ? `<img src="${escapeHtml(url)}" alt="${escapeHtml(description)}">`
    : `${escapeHtml(description)} (<code data-outside>${escapeHtml(address)}</code>)`;
}

/** The window cannot open a web site or a source file, so such a link shows its address for copying. */
function renderLink(from: string, href: string, label: string): string {
  const address = resolveAddress(from, href);
  return ROOT + splitAddress(address).path in FILES
    ? `<a href="#" data-address="${escapeHtml(address)}">${label}</a>`
    : `${label} (<code data-outside>${escapeHtml(address)}</code>)`;
}

export async function renderDocument(path: string): Promise<string> {
  const load = FILES[ROOT + path];
  if (!load) throw new Error(`${path} is not bundled`);
  const slugger = new GithubSlugger();
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth }) {
        // Not an id, which could be that of an element of the screen below.
        const anchor = slugger.slug(this.parser.parseInline(tokens, this.parser.textRenderer));
        return `<h${depth} data-anchor="${anchor}" tabindex="-1">${this.parser.parseInline(tokens)}</h${depth}>`;
      },
      link({ href, tokens, text }) {
        return href === text && href.includes("://")
          ? escapeHtml(text)
          : renderLink(path, href, this.parser.parseInline(tokens));
      },
      image: ({ href, text }) => renderPicture(path, href, text),
      html: ({ text }) => (text.startsWith("<!--") ? "" : escapeHtml(text)),
    },
  });
  return marked.parse(await load());
}
