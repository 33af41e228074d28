// Renders a step that a witness has signed, and says no more of it than was checked.

import { element } from "../page/dom";
import { valueAt } from "../page/values";
import { listAt, textAt } from "./goods";
import { icon, placeName, type View } from "./parts";
import { joined } from "./translator";
import { listsKey, type Witness, websiteOf } from "./witnesses";

/** A witness's website is asked only on a tap, so that it learns nothing of scans. */
function websiteView({ translator, online }: View, { signature, statement }: Witness): HTMLElement | null {
  const website = websiteOf(statement);
  if (website === null || !online) return null;
  const values = { domain: website.host };
  const place = element("div", { class: "website", role: "status" });
  const button = element("button", { type: "button", class: "link" }, translator.text("witness.ask", values));
  const show = () => {
    const answer = online.websiteAnswers.get(signature);
    const tone = answer === "confirmed" ? "good" : "bad";
    const said = answer ? [element("small", { class: tone }, translator.text(`witness.${answer}`, values))] : [];
    place.replaceChildren(...said, ...(answer === undefined || answer === "unreachable" ? [button] : []));
  };
  button.addEventListener("click", async () => {
    const answer = listsKey(website, statement).then((isListed) => (isListed ? "confirmed" : "denied"));
    online.websiteAnswers.set(signature, await answer.catch(() => "unreachable"));
    show();
  });
  show();
  return place;
}

export function witnessView(view: View, witness: Witness): HTMLElement {
  const { translator } = view;
  const { statement } = witness;
  const act = textAt(statement, "act") ?? "";
  const firm = translator.local(witness.name) ?? translator.text("unnamed");
  const stops = listAt(statement, "stops").map((stop) => {
    const locode = textAt(stop, "locode");
    const what = textAt(stop, "what");
    const text = joined(
      what && translator.text(`stop.${what}`),
      locode && placeName(view, locode),
      translator.day(textAt(stop, "day")),
    );
    return element("small", {}, text);
  });
  const scope = valueAt(statement, "lot") === null ? "witness.for-shipment" : "witness.for-lot";
  return element(
    "li",
    { class: "witnessed", "data-act": act },
    element("strong", {}, translator.text(`witness.${act}`, { firm })),
    ...stops,
    element("small", { class: "signed" }, icon("passed"), translator.text(scope)),
    websiteView(view, witness),
  );
}
