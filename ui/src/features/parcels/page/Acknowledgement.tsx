// The acknowledgement of a return request in the consumer's language, to send by e-mail or through a marketplace.

import { CopyButton, Textarea } from "@mantine/core";
import type { ParcelReturnRequest } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { acknowledgement } from "../../../verify/parcel/acknowledgement";
import type { ParcelData } from "../../../verify/parcel/data";
import { textsIn } from "../../../verify/parcel/texts";

export default function Acknowledgement({ order, requests }: { order: string; requests: ParcelReturnRequest[] }) {
  const { t } = useLocale();
  const page = useCall({ call: "parcel-page-preview", order });
  const email = useCall({ call: "parcel", order }).data?.order.consumer?.email;
  if (!page.data) return <ErrorBanner error={page.error} />;
  const data: ParcelData = JSON.parse(page.data);
  const { body } = acknowledgement(textsIn(data.parcel.language), data, requests);
  const button = (value: string, label: string) => (
    <CopyButton value={value}>
      {({ copied, copy }) => (
        <SecondaryButton onClick={copy}>{copied ? t("parcel-page.copied") : label}</SecondaryButton>
      )}
    </CopyButton>
  );
  return (
    <>
      <Textarea readOnly rows={6} label={joinParts(t("parcel-page.acknowledgement"), email)} value={body} />
      <ButtonRow>
        {button(body, t("parcel-page.copy-text"))}
        {email && button(email, t("parcel-page.copy-email"))}
      </ButtonRow>
    </>
  );
}
