// Shows a parcel's page as the phone does. A shadow root keeps its style apart from the window's.

import { useEffect, useRef } from "react";
import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { type ParcelData, verifyLots } from "../../../verify/parcel/data";
import { chooseLanguage } from "../../../verify/parcel/texts";
import { showParcel } from "../../../verify/parcel/view";

export default function Preview({ order }: { order: string }) {
  const { language } = useTranslation().i18n;
  const { data: text, error } = useCall({ call: "parcel-page-preview", order });
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!text || !host.current) return;
    const data: ParcelData = JSON.parse(text);
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: "open" });
    // A link would lead the window away from the application.
    host.current.onclick = (event) => !event.composedPath().some((node) => node instanceof HTMLAnchorElement);
    showParcel(root, { data, lots: verifyLots(data), language: chooseLanguage([language]) });
  }, [text, language]);
  return (
    <>
      <ErrorBanner error={error} />
      <div ref={host} data-testid="parcel-page-preview" />
    </>
  );
}
