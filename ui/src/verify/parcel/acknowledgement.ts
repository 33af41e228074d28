// The acknowledgement of return requests as plain text, which the consumer saves and the shop sends by e-mail.

import type { ParcelData, Returns } from "./data";
import type { Texts } from "./texts";

export function acknowledgement({ text, tag }: Texts, data: ParcelData, requests: Returns["requests"]) {
  const { parcel } = data;
  const shop = data.parts?.[data.shop];
  const title = (index: number) => parcel.lines.find((line) => line.index === index)?.title ?? "";
  // Shop and consumer are in different zones, and both copies must read the same.
  const time = (at: string) =>
    new Date(at).toLocaleString(tag, { dateStyle: "long", timeStyle: "long", timeZone: "UTC" });
  const subject = `${text("received.title")} – ${text("order", { number: parcel.number })}`;
  const blocks = [
    [subject],
    ...requests.map(({ at, reason, lines }) => [
      text("received", { time: time(at) }),
      text(`reason.${reason}`),
      ...lines.map(([index, quantity]) => `${quantity} × ${title(index)}`),
    ]),
    shop?.return_address ? [text("return-address"), shop.return_address] : [],
    [shop?.name, shop?.contact],
  ];
  const paragraphs = blocks.map((lines) => lines.filter(Boolean).join("\r\n"));
  return { subject, body: paragraphs.filter(Boolean).join("\r\n\r\n") };
}
