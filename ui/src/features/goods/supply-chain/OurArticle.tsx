// Our article number for a member's product.

import { Group, TextInput } from "@mantine/core";
import { useState } from "react";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

export function OurArticle({ product }: { product: string }) {
  const { t } = useLocale();
  const { party, locked } = useSession();
  const enabled = !product.startsWith(`product:${party}:`);
  const stored = useCall({ call: "our-article", product }, { enabled });
  const save = useRefreshingMutation<"our-article-save">();
  const [typed, setTyped] = useState<string>();
  if (!enabled) return null;
  const ours = typed ?? stored.data ?? "";
  const submit = () =>
    save.mutate({ call: "our-article-save", product, ours }, { onSuccess: () => setTyped(undefined) });
  return (
    <>
      <Group align="end" mt="sm">
        <TextInput
          label={t("sales.articles.ours")}
          description={t("sales.articles.ours-why")}
          value={ours}
          disabled={locked || !stored.isSuccess}
          onChange={({ currentTarget }) => setTyped(currentTarget.value)}
          data-testid="our-article"
        />
        {ours !== (stored.data ?? "") && (
          <SecondaryButton size="sm" loading={save.isPending} onClick={submit} data-testid="our-article-save">
            {t("sales.articles.save")}
          </SecondaryButton>
        )}
      </Group>
      <ErrorBanner error={stored.error ?? save.error} />
    </>
  );
}
