// Buttons that open the form of a record kind, labelled with its action.

import { useTranslation } from "react-i18next";
import { Action, type ActionProps } from "../../components/ActionBar";
import { openForm } from "../form/open";
import { WhenUnlocked } from "../session/Unlock";

export function OpenFormButton({ kind, ...rest }: ActionProps & { kind: string }) {
  const { t } = useTranslation();
  return (
    <Action onClick={() => openForm(kind)} {...rest}>
      {t(`actions.${kind}`)}
    </Action>
  );
}

/** The main action of a list page. */
export function CreateButton(props: { kind: string }) {
  return <OpenFormButton isMain data-testid="new" {...props} />;
}

/** The action of an empty list. The head of the page has it as the main button. */
export const CreateFirstButton = (props: { kind: string }) => (
  <WhenUnlocked>
    <OpenFormButton {...props} />
  </WhenUnlocked>
);

/** The further actions of a list page. */
export function CreateMenu(props: { kinds: string[] }) {
  return props.kinds.map((kind) => <OpenFormButton key={kind} kind={kind} place="more" data-testid={`new-${kind}`} />);
}
