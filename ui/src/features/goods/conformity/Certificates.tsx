// The certificates that a product or lot has and needs, and the dialog that enters one from paper.

import { Checkbox } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { AttachedFile, GoodsCertificate, GoodsConformity, GoodsRequirement } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Hint, QuietButton, SecondaryButton, Section, Subline } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { FilePicker } from "../../../shared/form/Attachments";
import { joinParts, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { BadgeLine } from "./Badges";
import { ConformityChip, needsAttention, useConformityText } from "./Conformity";
import { type Entry, EntryDialog, labelled, type Reader } from "./EntryDialog";
import "./conformity.css";

const FIELDS = labelled("conformity", [
  { path: "standard", type: "text", wide: true },
  { path: "number", type: "text" },
  { path: "issuer", type: "text" },
  { path: "valid_from", type: "day", optional: true, folds: "never" },
  { path: "valid_until", type: "day", optional: true, folds: "never" },
]);
const REASON = labelled("conformity", [{ path: "reason", type: "text", wide: true }]);

interface CertificateDialogProps {
  goods: Array<{ subject: string; number: string }>;
  standard?: string;
  edited?: GoodsCertificate;
  close(): void;
}

export function CertificateDialog({ goods, standard, edited, close }: CertificateDialogProps) {
  const { t, f } = useLocale();
  const { sample } = useSession();
  const [files, setFiles] = useState<AttachedFile[]>([]);
  const passport = useCall({ call: "passport", subject: edited?.about ?? "" }, { enabled: Boolean(edited?.key) }).data;
  const wasPublic = passport?.public_files?.includes(edited?.key ?? "") === true;
  const [chosen, setPublic] = useState<boolean>();
  const isPublic = chosen ?? wasPublic;
  const entry = (read: Reader): Entry => {
    const text = (path: string) => read.text(path) ?? "";
    const names = { standard: text("standard"), number: text("number"), issuer: text("issuer") };
    const input = {
      change: "certificate" as const,
      goods: edited ? [edited.about] : goods.map((one) => one.subject),
      terms: { ...names, valid_from: read.day("valid_from"), valid_until: read.day("valid_until") },
      replaces: edited?.key ?? null,
      attached: files.map((file) => file.id),
      is_file_public: isPublic || undefined,
    };
    return { call: "conformity-change", input };
  };
  const withdrawal: Entry | undefined = edited?.key
    ? { call: "conformity-change", input: { change: "withdraw", goods: edited.about, key: edited.key } }
    : undefined;
  return (
    <EntryDialog
      title={t(edited ? "conformity.edit" : "conformity.add")}
      hint={t("conformity.public")}
      fields={FIELDS}
      initial={{ standard, ...edited?.terms }}
      {...{ entry, withdrawal, close }}
    >
      {goods.length > 1 && <Hint>{f.pair(t("conformity.goods"), goods.map((one) => one.number).join(", "))}</Hint>}
      {!sample && edited && <Hint>{t("conformity.scan-again")}</Hint>}
      {!sample && <FilePicker attachments={files} set={setFiles} />}
      {(files.length > 0 || wasPublic || isPublic) && (
        <Checkbox
          label={t("conformity.file-public")}
          description={t("conformity.file-public-why")}
          checked={isPublic}
          onChange={() => setPublic(!isPublic)}
          data-testid="certificate-file-public"
        />
      )}
    </EntryDialog>
  );
}

interface RowProps {
  goods: GoodsConformity;
  /** Opens a dialog; absent if we may not change these goods. */
  open?(dialog: ReactNode): void;
}

/** For a rule that a data sheet can meet. */
function MissingAttributes({ names }: { names: GoodsRequirement["missing_attributes"] }) {
  const { t, f } = useLocale();
  if (!names) return null;
  if (names.length === 0) return <Subline>{t("data-sheet.complete")}</Subline>;
  return (
    <details data-testid="missing-attributes">
      <summary>{t("data-sheet.missing", { count: names.length })}</summary>
      <Subline>{names.map(f.local).join(" · ")}</Subline>
    </details>
  );
}

function RequirementRow({ goods, one, open }: RowProps & { one: GoodsRequirement }) {
  const { t, f } = useLocale();
  const text = useConformityText();
  const restore = useRefreshingMutation<"conformity-change">();
  const close = () => open?.(null);
  const exempt = (reason: string | null) =>
    ({
      call: "conformity-change",
      input: { change: "exempt", product: goods.product, rule: one.rule, reason },
    }) as const;
  const askWhy = () => {
    const entry = (read: Reader) => exempt(read.text("reason"));
    open?.(<EntryDialog title={f.local(one.name)} fields={REASON} initial={{}} {...{ entry, close }} />);
  };
  const enter = () => open?.(<CertificateDialog goods={[goods]} standard={one.standard} close={close} />);
  return (
    <li data-testid={`requirement-${one.rule}`}>
      <div>
        {f.local(one.name)}
        <small className={needsAttention(one) ? "sr-block sr-attention" : "sr-block sr-soft"}>
          {joinParts(text.state(one), one.reason)}
        </small>
        <MissingAttributes names={one.missing_attributes} />
        <ErrorBanner error={restore.error} />
      </div>
      {open && (one.state === "missing" || one.state === "upcoming") && (
        <QuietButton size="compact-xs" onClick={askWhy}>
          {t("conformity.exempt")}
        </QuietButton>
      )}
      {open && needsAttention(one) && (
        <SecondaryButton size="compact-xs" onClick={enter} data-testid={`certify-${one.rule}`}>
          {t("conformity.add-short")}
        </SecondaryButton>
      )}
      {open && one.state === "exempt" && (
        <QuietButton size="compact-xs" onClick={() => restore.mutate(exempt(null))}>
          {t("conformity.applies")}
        </QuietButton>
      )}
    </li>
  );
}

function CertificateRow({ goods, one, open }: RowProps & { one: GoodsCertificate }) {
  const { t } = useLocale();
  // The dialog belongs to the row, so that it sees what a colleague saves.
  const [isEditing, setEditing] = useState(false);
  if (!one.badge) return null;
  return (
    <BadgeLine badge={one.badge} id="certificate">
      {isEditing && <CertificateDialog goods={[goods]} edited={one} close={() => setEditing(false)} />}
      {open && one.key && one.about === goods.subject && (
        <QuietButton size="compact-xs" onClick={() => setEditing(true)} data-testid="certificate-edit">
          {t("conformity.edit")}
        </QuietButton>
      )}
    </BadgeLine>
  );
}

/** Whether we may sign for these goods now. */
export function useMayChange(subject: string | null): boolean {
  const { party, locked } = useSession();
  return !locked && subject !== null && subject.includes(`:${party}:`);
}

/** A product has the whole section. A lot or item has it only where a rule or a certificate concerns it. */
export function ConformitySection({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const { data } = useCall({ call: "conformity", query: { subjects: [subject] } });
  const isProduct = subject.startsWith("product:");
  const open = useMayChange(subject) ? setDialog : undefined;
  const goods = data?.goods[0];
  if (!goods) return null;
  const isCovered = goods.markets.some((market) => market.requirements.length > 0);
  // Inspections have a section of their own.
  const certificates = goods.certificates.filter(({ badge }) => badge?.kind !== "inspection");
  if (!isCovered && certificates.length === 0 && !(isProduct && open)) return null;
  const add = open && !subject.startsWith("item:") && (
    <SecondaryButton
      onClick={() => open(<CertificateDialog goods={[goods]} close={() => open(null)} />)}
      data-testid="certificate-add"
    >
      {t("conformity.add")}
    </SecondaryButton>
  );
  return (
    <Section title={t("conformity.title")} id="conformity" actions={add}>
      {goods.markets.map((market) => (
        <div key={market.market}>
          <ConformityChip market={market} />
          <ul className="sr-plain sr-entries">
            {market.requirements
              .filter((one) => isProduct || needsAttention(one))
              .map((one) => (
                <RequirementRow key={one.rule} {...{ goods, one }} open={isProduct ? open : undefined} />
              ))}
          </ul>
        </div>
      ))}
      <ul className="sr-plain sr-certificates">
        {certificates.map((one, n) => (
          <CertificateRow key={n} {...{ goods, one, open }} />
        ))}
      </ul>
      {!isCovered && <Hint>{t(goods.hs ? "conformity.no-rule" : "conformity.no-hs")}</Hint>}
      {isCovered && isProduct && <Hint>{t("conformity.basis", { day: f.date(data.edition) })}</Hint>}
      {dialog}
    </Section>
  );
}
