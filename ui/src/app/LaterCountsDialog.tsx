// Asks whether a later stock count included the entry that is about to be reviewed.

import { Button } from "@mantine/core";
import { useEffect, useState } from "react";
import type { LaterCount } from "../api/generated";
import { setCountAsker } from "../api/host";
import { ButtonRow, Paragraph, PlainList } from "../components/Blocks";
import { useLocale } from "../shared/format/format";
import { Dialog } from "../shared/inputs/controls";

/** Above a form that is itself a dialog. */
const LAYER = 250;

interface Question {
  counts: LaterCount[];
  resolve(answer: boolean | null): void;
}

export function LaterCountsDialog() {
  const { t, f } = useLocale();
  const [questions, setQuestions] = useState<Question[]>([]);
  useEffect(() => {
    setCountAsker((counts) => new Promise((resolve) => setQuestions((open) => [...open, { counts, resolve }])));
    return () => setCountAsker(null);
  }, []);
  const question = questions[0];
  if (!question) return null;
  const answer = (value: boolean | null) => {
    setQuestions((open) => open.filter((other) => other !== question));
    question.resolve(value);
  };
  return (
    <Dialog opened size="lg" zIndex={LAYER} title={t("stock.later.title")} onClose={() => answer(null)}>
      <Paragraph>{t("stock.later.why")}</Paragraph>
      <PlainList>
        {question.counts.map(({ lot, day, counted, booked }, n) => (
          <li key={n}>
            {t("stock.later.count", {
              lot,
              date: f.date(day),
              counted: f.quantity(counted),
              booked: f.quantity(booked),
            })}
          </li>
        ))}
      </PlainList>
      <ButtonRow>
        <Button onClick={() => answer(true)} data-testid="in-count-yes">
          {t("stock.later.yes")}
        </Button>
        <Button variant="default" onClick={() => answer(false)} data-testid="in-count-no">
          {t("stock.later.no")}
        </Button>
      </ButtonRow>
    </Dialog>
  );
}
