// The sealed messages between us and the other parties of an order or a shipment.

import { Button, NativeSelect, Textarea } from "@mantine/core";
import { useEffect, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Conversation, Detail, MessageLine } from "../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../api/hooks";
import { ButtonRow, Hint, PlainList, Soft, SubmitForm } from "../../components/Blocks";
import { OptionalSection } from "../../components/OptionalSection";
import { joinParts, useLocale } from "../format/format";
import { useSession } from "../session/session";

/** Text that was typed and not sent, by subject, so that it survives navigation. */
const typedTexts = new Map<string, string>();

function MessageItem({ message }: { message: MessageLine }) {
  const { t, f } = useLocale();
  // It stays marked while the page is open, although showing it has marked it as read.
  const [isNew] = useState(message.unread);
  const name = f.local(message.other.name);
  return (
    <li className={`sr-message${message.mine ? " sr-message-ours" : ""}`} data-testid="message">
      <Soft>
        {joinParts(
          t(message.mine ? "messages.to" : "messages.from", { name }),
          f.stamp(message.sent),
          message.unsent && t("messages.unsent"),
          isNew && t("messages.new"),
        )}
      </Soft>
      <p>{message.text}</p>
    </li>
  );
}

function MessageForm({ subject, conversation }: { subject: string; conversation: Conversation }) {
  const { t, f } = useLocale();
  const { parties, messages } = conversation;
  const [text, setText] = useState(typedTexts.get(subject) ?? "");
  // Fixed when the page opens, so that an arriving message cannot redirect what is being typed.
  const [chosen, setChosen] = useState(messages.at(-1)?.other.party);
  const mutation = useRefreshingMutation<"message-send">();
  const recipient = parties.find((one) => one.party === chosen) ?? parties[0];
  if (!recipient) return null;
  const change = (typed: string) => {
    typedTexts.set(subject, typed);
    setText(typed);
  };
  const send = () =>
    mutation.mutate({ call: "message-send", subject, to: recipient.party, text }, { onSuccess: () => change("") });
  return (
    <SubmitForm className="sr-message-form" onSubmit={send}>
      {parties.length > 1 && (
        <NativeSelect
          label={t("messages.recipient")}
          data={parties.map((one) => ({ value: one.party, label: f.local(one.name) }))}
          value={recipient.party}
          onChange={(event) => setChosen(event.currentTarget.value)}
          data-testid="message-to"
        />
      )}
      <Textarea
        label={t("messages.write", { name: f.local(recipient.name) })}
        rows={2}
        resize="vertical"
        value={text}
        error={mutation.isError ? errorMessage(t, mutation.error) : undefined}
        onChange={(event) => change(event.currentTarget.value)}
        data-testid="message-text"
      />
      <ButtonRow>
        <Button
          type="submit"
          size="sm"
          variant="default"
          disabled={!text.trim()}
          loading={mutation.isPending}
          data-testid="message-send"
        >
          {t("messages.send")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

/** Showing the messages marks them as read on this computer. */
export function ConversationSection({ detail }: { detail: Detail }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const { mutate } = useCallMutation<"messages-read">();
  const { conversation, row } = detail;
  const unread = (conversation?.messages ?? []).flatMap((one) => (one.unread ? [one.id] : [])).join(" ");
  useEffect(() => {
    if (unread) mutate({ call: "messages-read", ids: unread.split(" ") });
  }, [unread, mutate]);
  if (!conversation) return null;
  const isEmpty = conversation.messages.length === 0 && !typedTexts.get(row.subject);
  return (
    <OptionalSection key={row.subject} isEmpty={isEmpty} title={t("messages.title")} id="conversation">
      <Hint>{t("messages.why")}</Hint>
      <PlainList>
        {conversation.messages.map((message) => (
          <MessageItem key={message.id} message={message} />
        ))}
      </PlainList>
      {!locked && <MessageForm subject={row.subject} conversation={conversation} />}
    </OptionalSection>
  );
}
