// The dialog that enters a supplier's declaration: plots of land, embedded emissions or packaging.

import { FileButton } from "@mantine/core";
import { useState } from "react";
import type { SupplierClaimInput, SupplierClaimKind, SupplierClaimSet } from "../../../api/generated";
import { SecondaryButton, Soft } from "../../../components/Blocks";
import type { Field, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { currentYear } from "../../../shared/time/clock";
import { EntryDialog, labelled, type Reader } from "./EntryDialog";

const PREFIX = "supplier-claims";
const MATERIALS = ["paper", "plastic", "wood", "glass", "steel", "aluminium", "composite", "other"];
const yesNo = (path: string): Field => ({ path, type: "select", options: ["yes", "no"], optionPrefix: PREFIX });
const DECLARED_BY: Field = { path: "declared_by", type: "text", optional: true };
const PART = labelled(PREFIX, [
  { path: "material", type: "select", options: MATERIALS, optionPrefix: `${PREFIX}.materials` },
  { path: "grams", type: "text" },
  { path: "recycled_percent", type: "text", optional: true, folds: "never" },
]);
const FIELDS: Record<SupplierClaimKind, Field[]> = {
  plots: labelled(PREFIX, [
    DECLARED_BY,
    { path: "country", type: "country" },
    { path: "from", type: "day" },
    { path: "until", type: "day" },
    { ...yesNo("deforestation_free"), wide: true },
    { path: "locations", type: "long", keepsLines: true, optional: true, folds: "never" },
  ]),
  emissions: labelled(PREFIX, [
    DECLARED_BY,
    { path: "installation", type: "text" },
    { path: "direct", type: "text" },
    { path: "indirect", type: "text", optional: true, folds: "never" },
    { path: "year", type: "count" },
    yesNo("default_values"),
  ]),
  packaging: labelled(PREFIX, [
    { path: "parts", type: "list", fields: PART },
    { ...yesNo("within_limits"), wide: true },
    DECLARED_BY,
    { path: "declaration", type: "text", optional: true },
  ]),
};

function readClaim(kind: SupplierClaimKind, read: Reader, file: string | undefined): SupplierClaimInput {
  const declared_by = read.text("declared_by");
  const isYes = (path: string) => read.text(path) === "yes";
  if (kind === "plots") {
    const period = { from: read.day("from") ?? "", until: read.day("until") ?? "" };
    const stated = { country: read.text("country") ?? "", deforestation_free: isYes("deforestation_free") };
    const locations = file ?? read.text("locations") ?? "";
    return { plots: { claim: { declared_by, ...period, ...stated, plots: [] }, locations } };
  }
  if (kind === "emissions") {
    const figures = { direct: read.decimal("direct") ?? "", indirect: read.decimal("indirect") };
    const source = { installation: read.text("installation") ?? "", year: read.count("year") ?? 0 };
    return { emissions: { declared_by, ...figures, ...source, default_values: isYes("default_values") } };
  }
  const parts = read.rows("parts").map((row) => ({
    material: row.text("material") ?? "",
    grams: row.decimal("grams", false) ?? "",
    recycled_percent: row.decimal("recycled_percent"),
  }));
  const declaration = read.text("declaration");
  return { packaging: { declared_by, parts, within_limits: isYes("within_limits"), declaration } };
}

/** A stored declaration as the fields hold it. */
function typed(claim: object): FormValues {
  const text = (value: unknown) => (typeof value === "boolean" ? (value ? "yes" : "no") : String(value ?? ""));
  const entries = Object.entries(claim).map(([path, value]) => [
    path,
    Array.isArray(value) ? value.map(typed) : text(value),
  ]);
  return Object.fromEntries(entries);
}

interface ClaimDialogProps {
  subject: string;
  kind: SupplierClaimKind;
  stored: SupplierClaimSet | null | undefined;
  /** The declared maker of a lot. */
  supplier: string;
  close(): void;
}

export function ClaimDialog({ subject, kind, stored, supplier, close }: ClaimDialogProps) {
  const { t, f } = useLocale();
  const [file, setFile] = useState<{ name: string; text: string }>();
  const before = stored?.[kind];
  const blank = { declared_by: supplier, year: String(currentYear()), default_values: "no", parts: [{}] };
  const call = (input: SupplierClaimInput) => ({ call: "supplier-claim-save", subject, input }) as const;
  const choose = async (chosen: File | null) => chosen && setFile({ name: chosen.name, text: await chosen.text() });
  const keeps = kind === "plots" && Boolean(before) && t("supplier-claims.locations-kept");
  return (
    <EntryDialog
      title={t(`supplier-claims.kinds.${kind}`)}
      hint={f.text([keeps, t(`supplier-claims.public.${kind}`)])}
      fields={FIELDS[kind].filter(({ path }) => !file || path !== "locations")}
      initial={before ? typed(before) : blank}
      entry={(read) => call(readClaim(kind, read, file?.text))}
      withdrawal={before ? call({ withdraw: kind }) : undefined}
      close={close}
    >
      {kind === "plots" && (
        <div className="sr-line">
          <FileButton onChange={choose} accept=".geojson,.json" inputProps={{ "data-testid": "plots-file" } as object}>
            {(button) => <SecondaryButton {...button}>{t("supplier-claims.file")}</SecondaryButton>}
          </FileButton>
          <Soft>{file?.name}</Soft>
        </div>
      )}
    </EntryDialog>
  );
}
