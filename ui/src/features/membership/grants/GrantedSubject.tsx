// Names a granted subject from its id alone, because the reader may not hold it and a credit file may not exist yet.

import { Input } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { JsonValue } from "../../../api/generated";
import { Link } from "../../../components/Blocks";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { decodeEscapes } from "../../../shared/format/escapes";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";

/** The owner's number in a subject id; malformed percent-encoding is shown as it is. */
function numberOf(subject: string): string {
  return decodeEscapes(subject.slice(subject.lastIndexOf(":") + 1));
}

export function GrantedSubject({ value }: { value: JsonValue }) {
  const { t } = useLocale();
  const subject = String(value);
  const [type = ""] = subject.split(":");
  const owner = subject.slice(type.length + 1, subject.lastIndexOf(":"));
  // A firm's score is on its page.
  if (type === "credit") return <Link href={subjectUrl(`party:${owner}:self`)}>{t("grants.credit-score")}</Link>;
  return (
    <Link href={subjectUrl(subject)}>
      {t(`types.${type}`, type)} {type !== "event" && numberOf(subject)}
    </Link>
  );
}

/** The subject in a form, where it cannot be changed. */
export function GrantedSubjectField({ label, value, path, problems: [problem] }: CustomFieldProps) {
  const { t } = useLocale();
  return (
    <Input.Wrapper
      label={label}
      labelElement="div"
      error={problem && errorMessage(t, problem)}
      data-testid={`field-${path}`}
    >
      <div>{typeof value === "string" && <GrantedSubject value={value} />}</div>
    </Input.Wrapper>
  );
}
