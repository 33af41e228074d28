// Asks which article of a member each of ours in a purchase is.

import { useCall } from "../../../../api/hooks";
import { Hint, Section } from "../../../../components/Blocks";
import { Select } from "../../../../components/Select";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../../shared/format/format";
import type { OrderFormState } from "./useOrderForm";

const MAX_OPTIONS = 50;

function ownNumbers({ assembled, products, me }: OrderFormState): string[] {
  const ours = products.filter(({ subject }) => subject.startsWith(`product:${me}:`));
  const numbers = new Map(ours.map(({ subject, number }) => [subject, number]));
  const named = assembled.input.lines.flatMap(({ product }) =>
    "new" in product ? product.new.number : (numbers.get(product.known) ?? []),
  );
  return [...new Set(named)].filter(Boolean);
}

export function SupplierArticles({ form, seller }: { form: OrderFormState; seller: string }) {
  const { t, f } = useLocale();
  const numbers = ownNumbers(form);
  const enabled = numbers.length > 0;
  const articles = useCall({ call: "supplier-articles", seller, numbers }, { enabled, keepPrevious: true });
  if (!enabled) return null;
  const chosen = form.values.articles?.[seller];
  const options = form.products
    .filter(({ subject }) => !subject.startsWith(`product:${form.me}:`))
    .map(({ subject, number, name }) => ({ value: subject, label: joinParts(number, f.local(name)) }));
  return (
    <Section title={t("sales.articles.title")} id="supplier-articles">
      <ErrorBanner error={articles.error} />
      {articles.data?.some((one) => !one.is_remembered) && <Hint>{t("sales.articles.why")}</Hint>}
      <div className="sr-order-terms">
        {articles.data?.map(({ ours, theirs, is_remembered }) => (
          <Select
            key={ours}
            searchable
            limit={MAX_OPTIONS}
            allowDeselect={false}
            label={t("sales.articles.for", { number: ours })}
            description={theirs && !is_remembered && !chosen?.[ours] ? t("sales.articles.proposed") : undefined}
            data={options}
            value={chosen?.[ours] ?? theirs}
            onChange={(product) => product && form.set({ articles: { [seller]: { ...chosen, [ours]: product } } })}
            data-testid={`supplier-article-${ours}`}
          />
        ))}
      </div>
    </Section>
  );
}
