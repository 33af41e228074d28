// Saves the filters, order and columns of a list under a name, and restores them.

import { Button, Popover, TextInput } from "@mantine/core";
import { IconBookmark, IconTrash } from "@tabler/icons-react";
import { useState } from "react";
import type { SavedView } from "../../api/generated";
import { useCall, useCallMutation } from "../../api/hooks";
import { IconButton, SubmitForm } from "../../components/Blocks";
import { loadColumnChoice, saveColumnChoice } from "../../components/Table";
import { ResetDamaged } from "../backup/ResetDamaged";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { currentTime } from "../time/clock";
import type { ListChoices } from "./choices";
import { PRESETS, presetOf, presetPeriod } from "./ListTools";

function ViewLine(props: { name: string; open(): void; remove(): void }) {
  const { t } = useLocale();
  const label = t("lists.views.delete", { name: props.name });
  return (
    <div className="sr-saved-view">
      <Button size="xs" variant="subtle" justify="start" flex={1} onClick={props.open} data-testid="view-open">
        {props.name}
      </Button>
      <IconButton aria-label={label} title={label} onClick={props.remove} data-testid="view-delete">
        <IconTrash size={14} />
      </IconButton>
    </div>
  );
}

function Views({ choices, close }: { choices: ListChoices; close(): void }) {
  const { t } = useLocale();
  const [name, setName] = useState("");
  // A page keeps its own filters.
  const query = { ...choices.query, by: undefined, offers: undefined };
  const { table } = query;
  const views = useCall({ call: "saved-views", table });
  const remove = useCallMutation<"delete-view">(() => views.refetch());
  const save = useCallMutation<"save-view">(() => views.refetch().then(close));
  const open = (view: SavedView) => {
    const preset = PRESETS.find((one) => one === view.relative_period);
    saveColumnChoice(table, view.columns);
    choices.restore({ ...view.query, period: preset ? presetPeriod(preset, currentTime()) : view.query.period });
    close();
  };
  const submit = () => {
    const columns = loadColumnChoice(table) ?? undefined;
    save.mutate({ call: "save-view", view: { name, query, columns, relative_period: presetOf(query.period) } });
  };
  return (
    <div className="sr-stack sr-saved-views">
      {views.data?.map((view) => (
        <ViewLine
          key={view.name}
          name={view.name}
          open={() => open(view)}
          remove={() => remove.mutate({ call: "delete-view", table, name: view.name })}
        />
      ))}
      <SubmitForm onSubmit={submit} className="sr-saved-view sr-save-view">
        <TextInput
          size="xs"
          flex={1}
          label={t("lists.views.name")}
          value={name}
          onChange={(e) => setName(e.currentTarget.value)}
          data-testid="view-name"
        />
        <Button size="xs" type="submit" loading={save.isPending} data-testid="view-save">
          {t("lists.views.save")}
        </Button>
      </SubmitForm>
      <ErrorBanner error={views.error ?? save.error ?? remove.error} />
      <ResetDamaged error={views.error} settings="saved-views" table={table} />
    </div>
  );
}

export function SavedViews({ choices }: { choices: ListChoices }) {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  return (
    <Popover opened={opened} onChange={setOpened} position="bottom-end" withArrow shadow="md" trapFocus returnFocus>
      <Popover.Target>
        <IconButton
          variant="default"
          size={30}
          onClick={() => setOpened(!opened)}
          aria-label={t("lists.views.title")}
          title={t("lists.views.title")}
          data-testid="views"
        >
          <IconBookmark size={14} />
        </IconButton>
      </Popover.Target>
      <Popover.Dropdown>
        <Views choices={choices} close={() => setOpened(false)} />
      </Popover.Dropdown>
    </Popover>
  );
}
