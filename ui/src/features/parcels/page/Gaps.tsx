// Says what parcel pages cannot show, and takes the responsible person for all products that lack one.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { ParcelPageGaps } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Link, SecondaryButton, SubmitForm, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { isMailAddress } from "../../../verify/passport/mail";

type Props = { gaps: ParcelPageGaps; onSaved?: () => void };

function ResponsibleForm({ gaps, onSaved }: Props) {
  const { t } = useLocale();
  const [responsible, setResponsible] = useState<ParcelPageGaps["proposal"] | null>(null);
  const { mutate, error, isPending } = useRefreshingMutation<"parcels-responsible">();
  const products = gaps.products.map(([subject]) => subject);
  if (!responsible)
    return (
      <ButtonRow>
        <SecondaryButton onClick={() => setResponsible(gaps.proposal)}>
          {t("parcel-page.responsible-enter")}
        </SecondaryButton>
      </ButtonRow>
    );
  const submit = () => mutate({ call: "parcels-responsible", products, responsible }, { onSuccess: onSaved });
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      {(["name", "address", "online"] as const).map((member) => (
        <TextInput
          key={member}
          label={t(`passport.contact.${member}`)}
          value={responsible[member]}
          onChange={(event) => setResponsible({ ...responsible, [member]: event.currentTarget.value })}
          error={error?.field === `responsible.${member}` && errorMessage(t, error)}
        />
      ))}
      <Hint>{t("passport.edit-why")}</Hint>
      {!error?.field?.startsWith("responsible.") && <ErrorBanner error={error} />}
      <ButtonRow>
        <Button type="submit" loading={isPending} data-testid="parcel-responsible-save">
          {t("parcel-page.save")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

function NoContact({ shops }: { shops: string[] }) {
  const { t } = useLocale();
  if (shops.length === 0) return null;
  return (
    <Warning>
      {t("parcel-page.no-contact", { names: shops.join(", ") })} ·{" "}
      <Link href={routeUrl(["parcels", "shops"])}>{t("parcel-page.shops")}</Link>
    </Warning>
  );
}

/** The shops whose slips and pages cannot tell a consumer how to return goods. */
export function ShopsWithoutContact() {
  const shops = useCall({ call: "shops" }).data ?? [];
  const incomplete = shops.filter(({ shop }) => !shop.contact?.trim() || !shop.return_address?.trim());
  return <NoContact shops={incomplete.map(({ shop }) => shop.name)} />;
}

/** The shops whose pages offer no mail. One without any contact is a gap already. */
function ShopsWithoutMail() {
  const { t } = useLocale();
  const shops = useCall({ call: "shops" }).data ?? [];
  const found = shops.filter(({ shop }) => shop.contact?.trim() && !isMailAddress(shop.contact.trim()));
  if (found.length === 0) return null;
  return (
    <Hint>
      {t("parcel-page.no-mail", { names: found.map(({ shop }) => shop.name).join(", ") })} ·{" "}
      <Link href={routeUrl(["parcels", "shops"])}>{t("parcel-page.shops")}</Link>
    </Hint>
  );
}

export function Gaps({ gaps, onSaved }: Props) {
  const { t } = useLocale();
  const { products, foreign_products: foreign, shops } = gaps;
  return (
    <>
      {products.length > 0 && (
        <>
          <Warning>
            {t("parcel-page.no-responsible", { names: products.map(([, number]) => number).join(", ") })}
          </Warning>
          <ResponsibleForm gaps={gaps} onSaved={onSaved} />
        </>
      )}
      {foreign.length > 0 && (
        <Warning>{t("parcel-page.no-responsible-foreign", { names: foreign.join(", ") })}</Warning>
      )}
      <NoContact shops={shops} />
      <ShopsWithoutMail />
    </>
  );
}
