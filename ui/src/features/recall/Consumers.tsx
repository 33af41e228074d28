// Shows how many of our shops' consumers a recall reaches, and saves their mailing list with the notices.

import { Button } from "@mantine/core";
import { useCall, useCallMutation } from "../../api/hooks";
import { ButtonRow, Paragraph, Section, Warning } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { saveFile } from "../../shared/files/saving";
import { useLocale } from "../../shared/format/format";

export function Consumers({ id, isMain }: { id: string; isMain: boolean }) {
  const { t, f } = useLocale();
  const { language } = f;
  const { data, error } = useCall({ call: "parcels-recall", id }, { fresh: true });
  const made = useCallMutation<"parcels-recall-mailing">((file) => saveFile(file.name, file.content));
  const save = () => made.mutate({ call: "parcels-recall-mailing", id, language });
  if (!data?.orders) return <ErrorBanner error={error} />;
  const names = new Intl.DisplayNames(language, { type: "language" });
  const list = (tags: string[]) => tags.map((tag) => names.of(tag)).join(", ");
  return (
    <Section title={t("after-sale.consumers")} id="recall-consumers">
      <Paragraph>{t("after-sale.mailing-why", { orders: data.orders, languages: list(data.languages) })}</Paragraph>
      {data.without_email > 0 && <Warning>{t("after-sale.mailing-no-email", { orders: data.without_email })}</Warning>}
      {data.untraced > 0 && <Warning>{t("after-sale.mailing-untraced", { orders: data.untraced })}</Warning>}
      {data.erased > 0 && <Warning>{t("after-sale.mailing-erased", { orders: data.erased })}</Warning>}
      {data.untranslated.length > 0 && (
        <Warning>{t("after-sale.mailing-untranslated", { languages: list(data.untranslated) })}</Warning>
      )}
      {data.in_english.length > 0 && (
        <Warning>
          {t("after-sale.mailing-english", { countries: f.list(data.in_english.map((code) => f.country(code))) })}
        </Warning>
      )}
      <ErrorBanner error={made.error} />
      <ButtonRow>
        <Button
          size="sm"
          variant={isMain ? "filled" : "default"}
          onClick={save}
          loading={made.isPending}
          data-testid="recall-mailing"
        >
          {t("after-sale.mailing")}
        </Button>
      </ButtonRow>
    </Section>
  );
}
