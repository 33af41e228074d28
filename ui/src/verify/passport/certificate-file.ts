// Opens the scan of a certificate, if the site's file is the one that the owner has signed.

import { hash, toHex } from "../bytes";
import type { Json } from "../canonical";
import { element } from "../page/dom";
import { textAt } from "./goods";
import type { View } from "./parts";

/** No other type is opened, since a page or a drawing could run a script. */
const ENDINGS = new Map([
  ["application/pdf", "pdf"],
  ["image/jpeg", "jpg"],
  ["image/png", "png"],
  ["image/webp", "webp"],
]);

/** Null unless the file can be loaded from here. */
export function fileButton({ translator, online }: View, file: Json): HTMLElement | null {
  const sha256 = textAt(file, "sha256") ?? "";
  const type = textAt(file, "media_type") ?? "";
  const siteFile = online?.siteFile;
  if (!siteFile || !ENDINGS.has(type) || !/^[0-9a-f]{64}$/.test(sha256)) return null;
  const button = element("button", { type: "button", class: "link" }, translator.text("certificate.open"));
  const problem = element("small", { class: "bad", role: "alert" });
  const open = async () => {
    const base64 = JSON.parse((await siteFile(`files/${sha256}.json`)) ?? "");
    const bytes = Uint8Array.from(atob(base64), (one) => one.charCodeAt(0));
    if (toHex(hash(bytes)) !== sha256) throw new Error("another file");
    const href = URL.createObjectURL(new Blob([bytes], { type }));
    element("a", { href, download: `certificate.${ENDINGS.get(type)}` }).click();
  };
  button.addEventListener("click", () => {
    problem.textContent = "";
    open().catch(() => {
      problem.textContent = translator.text("certificate.open-failed");
    });
  });
  return element("div", {}, button, problem);
}
