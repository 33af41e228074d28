// The files of a form: those that the user attaches, and the files of certificates, which are proposed.

import { Checkbox, Stack } from "@mantine/core";
import { createContext, type ReactNode } from "react";
import type { AttachedFile } from "../../api/generated";
import { Hint, Section } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { joinParts, useLocale } from "../format/format";
import type { Body } from "../records/payload";
import { AttachmentsField, type AttachmentsProps, MAX_FILES } from "./Attachments";
import type { Form, FormValues } from "./spec";
import { useCertificateFiles } from "./useCertificateFiles";

/** Lets a field attach a file to its form. */
export const FormAttachments = createContext<AttachmentsProps>({ attachments: [], set: () => undefined });

export function useFormFiles(form: Form, body: Body, values: FormValues, attached: AttachedFile[]) {
  const subject = form.certificatesOf?.(body);
  const query = useCertificateFiles(subject);
  // What a shipment's parties have, its authority still lacks.
  const proposed = query.data?.files.filter((file) => !file.sent || subject?.startsWith("shipment:")) ?? [];
  const choices = (values.fileChoices ?? {}) as Record<string, boolean>;
  const wanted = proposed.filter((file) => choices[file.id] ?? !file.internal);
  const ready = wanted.filter((file) => file.document.standing === "here");
  const ids = [...attached, ...ready].slice(0, MAX_FILES).map(({ id }) => id);
  const hasLater = wanted.some((file) => !ids.includes(file.id));
  return { attached, proposed, choices, ids, hasLater, hasNone: query.data?.files.length === 0, error: query.error };
}

interface FormFilesProps {
  form: Form;
  files: ReturnType<typeof useFormFiles>;
  values: FormValues;
  change(values: FormValues, attached?: AttachedFile[]): void;
  children: ReactNode;
}

function ProposedFiles({ files, values, change }: Pick<FormFilesProps, "files" | "values" | "change">) {
  const { t, f } = useLocale();
  if (files.hasNone) return <Hint>{t("customs.files-none")}</Hint>;
  if (!files.proposed.length) return <ErrorBanner error={files.error} />;
  const choose = (id: string, isWanted: boolean) => {
    change({ ...values, fileChoices: { ...files.choices, [id]: isWanted } });
  };
  return (
    <Section title={t("customs.certificate-files")} id="proposed-files">
      <Hint>{t("customs.files-proposed")}</Hint>
      <Stack gap="xs">
        {files.proposed.map(({ id, document, internal }) => (
          <Checkbox
            key={id}
            label={joinParts(
              document.name,
              f.bytes(document.size),
              internal ? t("customs.files-internal") : f.local(document.author),
            )}
            checked={files.ids.includes(id)}
            disabled={document.standing !== "here"}
            onChange={(event) => choose(id, event.currentTarget.checked)}
          />
        ))}
      </Stack>
      {files.hasLater && <Hint>{t("customs.files-later")}</Hint>}
    </Section>
  );
}

/** The form's fields, followed by its files. */
export function FormFiles({ form, children, ...props }: FormFilesProps) {
  const attachments = props.files.attached;
  const set = (next: AttachedFile[]) => props.change({ ...props.values }, next);
  const audience = form.reviewCall ? "internal" : "counterparty";
  return (
    <FormAttachments.Provider value={{ attachments, set }}>
      {children}
      <ProposedFiles {...props} />
      {form.documents && <AttachmentsField {...{ audience, attachments, set }} />}
    </FormAttachments.Provider>
  );
}
