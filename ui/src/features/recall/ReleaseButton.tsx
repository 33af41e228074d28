// A button that frees blocked goods, after a question.

import { Button } from "@mantine/core";
import { useState } from "react";
import { ButtonRow, Paragraph, SecondaryButton } from "../../components/Blocks";
import { useLocale } from "../../shared/format/format";
import { Dialog } from "../../shared/inputs/controls";

interface Props {
  id: string;
  label: string;
  question: string;
  loading: boolean;
  onRelease(): void;
}

export function ReleaseButton({ id, label, question, loading, onRelease }: Props) {
  const { t } = useLocale();
  const [isAsking, setAsking] = useState(false);
  const close = () => setAsking(false);
  const release = () => {
    close();
    onRelease();
  };
  return (
    <>
      <SecondaryButton onClick={() => setAsking(true)} loading={loading} data-testid={id}>
        {label}
      </SecondaryButton>
      {isAsking && (
        <Dialog opened onClose={close} title={label}>
          <Paragraph>{question}</Paragraph>
          <ButtonRow>
            <Button size="sm" onClick={release} data-testid={`${id}-confirm`}>
              {t("recall.release")}
            </Button>
            <SecondaryButton size="sm" onClick={close} data-autofocus>
              {t("forms.leave")}
            </SecondaryButton>
          </ButtonRow>
        </Dialog>
      )}
    </>
  );
}
