// Declares a selection: shows its exceptions, takes the missing details, and saves the files.

import { Button, Checkbox, NativeSelect } from "@mantine/core";
import { useState } from "react";
import type { ParcelDeclareMode } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Hint, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { DateField } from "../../../shared/form/DateField";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { concernsAmong } from "../../../shared/signing/concernWarnings";
import { ConcernList } from "../../goods/concerns/Concerns";
import "../../../shared/form/footer.css";
import { HelpTopic } from "../../../shared/navigation/help";
import { changedEntries, Entries, type Typed } from "./Entries";
import { Exceptions } from "./Exceptions";
import { SentFrom } from "./SentFrom";
import { useWriting } from "./useWriting";

function useDeclaring(orders: string[]) {
  const [mode, setMode] = useState<ParcelDeclareMode>("new");
  const [typed, setTyped] = useState<Typed>({});
  const preview = useCall({ call: "parcels-declare-preview", orders, mode }, { fresh: true, keepPrevious: true });
  const saving = useRefreshingMutation<"parcels-customs-save">();
  const noting = useRefreshingMutation<"parcels-declare-saved">();
  const declaring = useWriting(({ written }) => {
    noting.mutate({ call: "parcels-declare-saved", written });
    setMode("new");
  });
  const entries = changedEntries(typed);
  const save = (then?: () => void) => {
    const onSuccess = () => {
      // What was typed meanwhile stays.
      setTyped((now) => (now === typed ? {} : now));
      then?.();
    };
    saving.mutate({ call: "parcels-customs-save", entries }, { onSuccess });
  };
  return { mode, setMode, typed, setTyped, preview, saving, declaring, noting, save, isEdited: entries.length > 0 };
}

function Footer(props: ReturnType<typeof useDeclaring> & { orders: string[]; isReady: boolean }) {
  const { t } = useLocale();
  const { orders, isReady, mode, preview, saving, declaring, noting, save, isEdited } = props;
  const [exportDay, setExportDay] = useState("");
  const write = () =>
    declaring.mutate({ call: "parcels-declare", orders, mode, archive: true, export_day: parseDate(exportDay)?.day });
  return (
    <div className="sr-stack sr-pinned-foot">
      <ErrorBanner error={saving.error ?? declaring.error ?? noting.error} />
      {noting.isError && (
        <Banner tone="late" title={t("parcel-customs.not-noted")}>
          <SecondaryButton onClick={() => noting.mutate(noting.variables)}>{t("common.again")}</SecondaryButton>
        </Banner>
      )}
      {Boolean(preview.data?.exports) && (
        <DateField
          required
          maw="14rem"
          label={t("fields.ceb.leaves")}
          value={exportDay}
          onChange={setExportDay}
          data-testid="parcels-export-day"
        />
      )}
      <ButtonRow>
        <Button
          disabled={!isEdited && !isReady && mode === "new"}
          loading={saving.isPending || declaring.isPending || noting.isPending || preview.isFetching}
          onClick={() => (isEdited ? save() : write())}
          data-testid={isEdited ? "parcels-customs-save" : "parcels-declare-write"}
        >
          {t(isEdited ? "parcel-customs.save" : "parcel-customs.write")}
        </Button>
      </ButtonRow>
    </div>
  );
}

function Declared({ exports, imports }: { exports: number; imports: number }) {
  const { t } = useLocale();
  const steps = ["next", exports && "next-exports", imports && "next-imports"].filter(Boolean);
  return (
    <Banner tone="agreed" id="parcels-declared" title={t("parcel-customs.done", { exports, imports })}>
      {steps.map((step) => t(`parcel-customs.${step}`)).join(" ")}
    </Banner>
  );
}

export default function DeclareDialog({ orders, onClose }: { orders: string[]; onClose(): void }) {
  const { t } = useLocale();
  const state = useDeclaring(orders);
  const { mode, setMode, typed, setTyped, preview, saving, declaring, noting, save, isEdited } = state;
  const [showsAll, setShowsAll] = useState(false);
  const { data } = preview;
  const done = noting.isSuccess && noting.variables.written === declaring.data?.written && declaring.data;
  const isReady = Boolean(data?.exports || data?.imports);
  const close = () => (isEdited && !saving.error ? save(onClose) : onClose());
  const correct = () => {
    setMode("rejected");
    setShowsAll(true);
  };
  const exceptions = (ofDetails: boolean) => (
    <Exceptions
      all={data?.exceptions ?? []}
      ofDetails={ofDetails}
      onMended={() => preview.refetch()}
      onCorrect={correct}
    />
  );
  return (
    <Dialog
      opened
      onClose={() => declaring.isPending || noting.isPending || close()}
      closeOnClickOutside={false}
      size="80rem"
      title={t("parcel-customs.title")}
    >
      <HelpTopic page="parcels" />
      <QueryStatus query={preview} lines={3} />
      {data && (
        <div className="sr-stack">
          <ConcernList concerns={concernsAmong(data.concerns)} />
          {done && <Declared {...done} />}
          {(isReady || !done) && (
            <Paragraph>{t("parcel-customs.ready", { exports: data.exports, imports: data.imports })}</Paragraph>
          )}
          {data.imports > 0 && <Hint>{t("parcel-customs.restricted")}</Hint>}
          {data.declared_before > 0 && (!done || showsAll) && (
            <NativeSelect
              label={t("parcel-customs.before", { n: data.declared_before })}
              data={["new", "rejected", "again", "amend"].map((value) => ({
                value,
                label: t(`parcel-customs.modes.${value}`),
              }))}
              value={mode}
              onChange={(event) => setMode(event.currentTarget.value as ParcelDeclareMode)}
            />
          )}
          {exceptions(true)}
          <Checkbox
            label={t("parcel-customs.all-details")}
            checked={showsAll}
            onChange={() => setShowsAll(!showsAll)}
          />
          {showsAll && <SentFrom orders={orders} />}
          <Entries preview={data} showsAll={showsAll} typed={typed} set={setTyped} />
          {exceptions(false)}
          <Footer {...state} isReady={isReady} orders={orders} />
        </div>
      )}
    </Dialog>
  );
}
