// Shows what kind of data a file is taken for, says when that is doubtful, and changes it.

import { NativeSelect, type NativeSelectProps } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { UnfoldButton, Warning } from "../../../components/Blocks";
import type { useImport } from "./useImport";

type Props = { controller: ReturnType<typeof useImport> };

export const IMPORT_KINDS = [
  "products",
  "partners",
  "lots",
  "orders",
  "shop-orders",
  "packing",
  "invoices",
  "supplier-invoices",
  "shipments",
  "events",
  "epcis",
] as const;

interface KindChoiceProps extends Omit<NativeSelectProps, "value" | "onChange"> {
  /** Null leaves it to the file's content. */
  value: string | null;
  onChange(as: string | null): void;
}

export function KindChoice({ value, onChange, ...props }: KindChoiceProps) {
  const { t } = useTranslation();
  return (
    <NativeSelect
      {...props}
      label={t("import.kind")}
      maw={320}
      value={value ?? "guess"}
      data={["guess", ...IMPORT_KINDS].map((kind) => ({ value: kind, label: t(`import.kinds.${kind}`) }))}
      onChange={({ currentTarget }) => onChange(currentTarget.value === "guess" ? null : currentTarget.value)}
    />
  );
}

export function KindSelect({ controller }: Props) {
  const { as, preview } = controller.state;
  return (
    <KindChoice
      mb={16}
      disabled={controller.reading}
      value={preview?.platform ? "shop-orders" : (preview?.as ?? as)}
      onChange={controller.readAs}
      data-testid="import-kind"
    />
  );
}

/** Warns of a guess that leaves most columns unread, and offers the likeliest other kind: an unknown shop's export. */
export function KindHints({ controller }: Props) {
  const { t } = useTranslation();
  const { file, as, preview, failed, started } = controller.state;
  if (!file || started || as === "shop-orders" || preview?.platform || /\.(json|jsonld|xml)$/i.test(file.name))
    return null;
  const columns = preview?.report.reading?.columns.filter((column) => column.rows > 0) ?? [];
  const unread = columns.filter((column) => column.is_new && column.meaning === "ignore").length;
  const isDoubtful = as === null && unread * 2 > columns.length;
  const isRefused = preview?.report.accepted === 0 && preview.report.refused.length > 0;
  const isNewSheet = columns.some((column) => column.is_new);
  if (!failed && !isDoubtful && !(isNewSheet && (isRefused || preview?.as === "orders"))) return null;
  return (
    <>
      {isDoubtful && (
        <Warning role="status">
          {t("import.review.kind-doubtful", { kind: t(`import.kinds.${preview?.as}`), unread, of: columns.length })}
        </Warning>
      )}
      <p>
        <UnfoldButton onClick={() => controller.readAs("shop-orders")} data-testid="import-as-shop">
          {t("import.review.as-shop")}
        </UnfoldButton>
      </p>
    </>
  );
}
