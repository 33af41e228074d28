// The one review, after a restore, of our own documents that partners have returned.

import { Button } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { ReturnedDocument } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  Link,
  Paragraph,
  QuietButton,
  SecondaryButton,
  Subline,
  TableHead,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { routeUrl } from "../../../shared/navigation/route";

/** The page of rejected records lists all. */
const MAX_ROWS = 200;

function DocumentRow({ document: { subject, is_new, entries, problem } }: { document: ReturnedDocument }) {
  const { t, f } = useLocale();
  const isNamed = subject.generated_number || subject.type === "partner";
  return (
    <tr>
      <th scope="row">
        {isNamed ? f.local(subject.name) : subject.number}
        <Subline>{joinParts(t(`types.${subject.type}`, ""), !is_new && t("returned.further"))}</Subline>
      </th>
      <td>
        {entries.map(({ kind, signed, amount }, at) => (
          <div key={at}>{joinParts(f.date(signed), t(`kinds.${kind}`, kind), amount && f.money(amount))}</div>
        ))}
        {problem && <Warning>{errorMessage(t, problem)}</Warning>}
      </td>
    </tr>
  );
}

function DocumentTable({ documents }: { documents: ReturnedDocument[] }) {
  const { t } = useLocale();
  if (documents.length === 0) return <Hint>{t("returned.only-details")}</Hint>;
  const faultsFirst = [...documents].sort((one, other) => Number(!one.problem) - Number(!other.problem));
  return (
    <>
      <table className="sr-trade sr-returned" data-testid="returned-documents">
        <TableHead columns={[t("returned.document"), t("returned.entries")]} />
        <tbody>
          {faultsFirst.slice(0, MAX_ROWS).map((document, at) => (
            <DocumentRow key={at} document={document} />
          ))}
        </tbody>
      </table>
      {documents.length > MAX_ROWS && <Hint>{t("returned.more", { number: documents.length - MAX_ROWS })}</Hint>}
    </>
  );
}

function Review() {
  const { t } = useLocale();
  const [isDiscarding, setDiscarding] = useState(false);
  const review = useCall({ call: "returned-documents" }, { fresh: true });
  const answered = useRefreshingMutation<"returned-documents-answer">();
  const answer = (accept: boolean) => answered.mutate({ call: "returned-documents-answer", accept });
  if (!review.data) return <QueryStatus query={review} />;
  return (
    <div className="sr-stack">
      <Paragraph>{t("returned.why")}</Paragraph>
      <DocumentTable documents={review.data.documents} />
      <ErrorBanner error={answered.error} />
      {isDiscarding ? (
        <>
          <Warning>{t("returned.discard-sure")}</Warning>
          <ButtonRow>
            <QuietButton onClick={() => setDiscarding(false)}>{t("common.back")}</QuietButton>
            <Button color="red" loading={answered.isPending} onClick={() => answer(false)}>
              {t("returned.discard")}
            </Button>
          </ButtonRow>
        </>
      ) : (
        <ButtonRow>
          <Button loading={answered.isPending} onClick={() => answer(true)} data-testid="returned-accept">
            {t("returned.accept")}
          </Button>
          <QuietButton onClick={() => setDiscarding(true)}>{t("returned.discard")}</QuietButton>
          <Link href={routeUrl(["network", "rejected"])}>{t("returned.one-by-one")}</Link>
        </ButtonRow>
      )}
    </div>
  );
}

export function ReturnedDocuments() {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  return (
    <div className="sr-todo-action">
      <SecondaryButton onClick={() => setOpened(true)} data-testid="returned-review">
        {t("returned.review")}
      </SecondaryButton>
      <Dialog opened={opened} onClose={() => setOpened(false)} title={t("returned.title")} size="lg">
        <Review />
      </Dialog>
    </div>
  );
}
