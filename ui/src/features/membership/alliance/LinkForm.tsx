// A field into which an alliance's link is pasted.

import { Button, Group, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useTranslation } from "react-i18next";
import { SubmitForm } from "../../../components/Blocks";

export function LinkForm(props: { label: string; isPending: boolean; onRead(link: string): void }) {
  const { t } = useTranslation();
  const [link, setLink] = useInputState("");
  return (
    <SubmitForm className="sr-above" onSubmit={() => props.onRead(link)} noValidate>
      <Group align="end">
        <TextInput flex={1} label={props.label} spellCheck={false} value={link} onChange={setLink} />
        <Button type="submit" variant="default" disabled={!link.trim()} loading={props.isPending}>
          {t("first.join-read")}
        </Button>
      </Group>
    </SubmitForm>
  );
}
