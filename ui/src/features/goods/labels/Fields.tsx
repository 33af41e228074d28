// The fields of the labels dialog.

import { Checkbox, FileButton, Textarea, TextInput } from "@mantine/core";
import type { LabelFormat, LabelSymbol } from "../../../api/generated";
import { ButtonRow, Hint, SecondaryButton } from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import type { LabelForm, Mode } from "./useLabelForm";

const SHEETS = { 8: "105 × 74", 21: "63.5 × 38.1", 24: "70 × 37", 40: "52.5 × 29.7", 65: "38.1 × 21.2" };
const ROLLS = ["40x30", "50x30", "60x40", "70x50", "80x60", "100x50", "100x70", "100x100"];
const LANGUAGES = { en: "English", zh: "简体中文", de: "Deutsch" };

function Choice(props: { name: string; value: string; options: Array<[string, string]>; set(value: string): void }) {
  const { t } = useLocale();
  return (
    <Select
      label={t(`labels.field.${props.name}`)}
      allowDeselect={false}
      value={props.value}
      data={props.options.map(([value, label]) => ({ value, label }))}
      onChange={(value) => value && props.set(value)}
      data-testid={`labels-${props.name}`}
    />
  );
}

interface EntryProps {
  form: LabelForm;
  name: "first" | "quantity" | "from" | "count" | "start";
  placeholder?: string;
}

function Entry({ form, name, placeholder }: EntryProps) {
  const { t } = useLocale();
  const isNumber = name !== "first" && name !== "from";
  const clean = (text: string) => (isNumber ? text.normalize("NFKC").replace(/\D/g, "").slice(0, 9) : text);
  return (
    <TextInput
      label={t(`labels.field.${name}`)}
      placeholder={placeholder}
      inputMode={isNumber ? "numeric" : undefined}
      required={name === "first" || name === "quantity"}
      error={form.missing.includes(name) && t("labels.missing")}
      value={form.values[name]}
      onChange={(event) => form.update({ [name]: clean(event.currentTarget.value) })}
      data-testid={`labels-${name}`}
    />
  );
}

function ListFields({ form: { values, update, list } }: { form: LabelForm }) {
  const { t, f } = useLocale();
  const choose = async (file: File | null) =>
    file && update({ file: { name: file.name, content: await base64Of(file) }, text: "" });
  return (
    <div className="sr-stack sr-labels-wide">
      <Textarea
        label={t("labels.field.list")}
        rows={3}
        placeholder={values.file?.name}
        value={values.text}
        onChange={(event) => update({ text: event.currentTarget.value, file: null })}
        data-testid="labels-list"
      />
      <ButtonRow>
        <FileButton onChange={choose} inputProps={{ "aria-label": t("labels.choose-file") }}>
          {(button) => <SecondaryButton {...button}>{t("labels.choose-file")}</SecondaryButton>}
        </FileButton>
        {list.data && (
          <Hint role="status">
            {t("labels.list-read", { total: f.number(list.data.count), first: list.data.first })}
          </Hint>
        )}
      </ButtonRow>
      <ErrorBanner error={list.error} />
    </div>
  );
}

export function SerialFields({ form }: { form: LabelForm }) {
  const { t, f } = useLocale();
  const { page, values, update } = form;
  const { mode, series } = values;
  const fresh: Mode[] = page.can_issue && page.free !== 0 ? ["range", "random", "list"] : [];
  const chosen = page.series.find((one) => one.record === series);
  const options: Array<[string, string]> = [...fresh, "none"].map((one) => [one, t(`labels.mode.${one}`)]);
  if (page.serials > 0 || mode === "existing")
    options.unshift(["existing", t("labels.mode.existing", { total: f.number(chosen?.count ?? page.serials) })]);
  if (page.subject.startsWith("item:")) return null;
  return (
    <>
      {options.length > 1 && (
        <div className="sr-labels-wide">
          <Choice name="mode" value={mode} options={options} set={(to) => update({ mode: to as Mode, count: "" })} />
        </div>
      )}
      {mode === "range" && <Entry form={form} name="first" />}
      {(mode === "range" || mode === "random") && <Entry form={form} name="quantity" />}
      {mode === "list" && <ListFields form={form} />}
      {mode === "existing" && <Entry form={form} name="from" placeholder={t("labels.from-first")} />}
      {mode === "existing" && <Entry form={form} name="count" placeholder={t("labels.all")} />}
      {mode === "none" && <Entry form={form} name="count" placeholder="1" />}
    </>
  );
}

export function PrintFields({ form }: { form: LabelForm }) {
  const { t } = useLocale();
  const { page, values, update, printer } = form;
  const set = (change: Partial<typeof printer>) => form.setPrinter({ ...printer, ...change });
  const named = (group: string, all: string[]) => all.map((one): [string, string] => [one, t(`${group}.${one}`)]);
  const sheets = Object.entries(printer.format === "zpl" ? {} : SHEETS);
  const stocks: Array<[string, string]> = [
    ...sheets.map(([each, size]): [string, string] => [`a4-${each}`, t("labels.sheet", { each, size })]),
    ...ROLLS.map((roll): [string, string] => [roll, t("labels.roll", { size: roll.replace("x", " × ") })]),
  ];
  const isSheet = printer.stock.startsWith("a4");
  const setFormat = (format: string) =>
    set({ format: format as LabelFormat, stock: format === "zpl" && isSheet ? "60x40" : printer.stock });
  const symbols = named(page.gtin ? "labels.gs1-symbol" : "labels.symbol", ["qr", "datamatrix", "gs1-128"]);
  const resolutions = ["203", "300", "600"].map((dpi): [string, string] => [dpi, `${dpi} dpi`]);
  return (
    <>
      <TextInput
        className="sr-labels-wide"
        label={t("labels.field.base-url")}
        description={t(page.base_url ? "labels.base-url-known" : "labels.base-url-why")}
        required={printer.symbol === "qr"}
        placeholder="https://"
        error={form.missing.includes("baseUrl") && t("labels.base-url-missing")}
        value={values.baseUrl}
        onChange={(event) => update({ baseUrl: event.currentTarget.value })}
        data-autofocus={!page.base_url || undefined}
        data-testid="labels-base-url"
      />
      <Choice
        name="format"
        value={printer.format}
        options={named("labels.format", ["pdf", "zpl", "csv"])}
        set={setFormat}
      />
      {printer.format !== "csv" && (
        <>
          <Choice
            name="symbol"
            value={printer.symbol}
            options={symbols}
            set={(to) => set({ symbol: to as LabelSymbol })}
          />
          <div className="sr-labels-wide">
            <Choice name="stock" value={printer.stock} options={stocks} set={(stock) => set({ stock })} />
          </div>
          {isSheet && <Entry form={form} name="start" />}
          {!isSheet && <Choice name="dpi" value={printer.dpi} options={resolutions} set={(dpi) => set({ dpi })} />}
          <Choice
            name="language"
            value={printer.language}
            options={Object.entries(LANGUAGES)}
            set={(language) => set({ language })}
          />
        </>
      )}
      {(values.mode !== "none" || page.subject.startsWith("item:")) && (
        <Checkbox
          className="sr-labels-wide"
          label={t("labels.hidden")}
          description={t("labels.hidden-why")}
          checked={values.hidden}
          onChange={(event) => update({ hidden: event.currentTarget.checked })}
          data-testid="labels-hidden"
        />
      )}
    </>
  );
}
