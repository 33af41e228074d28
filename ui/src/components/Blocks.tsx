// Layout primitives shared by all pages: frames, headers, sections, banners, styled text and buttons.

import { ActionIcon, type ActionIconProps, Button, type ButtonProps, type ElementProps } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { type ComponentProps, type FormEvent, type ReactNode, useId } from "react";
import { ActionBar } from "./ActionBar";
import { useHeadingFocus } from "./focus";
import { NoticeArea, NoticePage, PlacedNotice } from "./NoticeArea";

export interface KeyFigure {
  label: string;
  value: ReactNode;
  note?: ReactNode;
  tone?: "late" | "refused";
  id?: string;
}

type OptionalFigures = ReadonlyArray<KeyFigure | false | null | undefined | "">;

/** The few figures that answer a page's question. */
export function KeyFigures({ figures }: { figures: OptionalFigures }) {
  const present = figures.filter((figure): figure is KeyFigure => Boolean(figure));
  if (present.length === 0) return null;
  return (
    <dl className="sr-key-figures">
      {present.map(({ label, value, note, tone, id }) => (
        <div key={label} data-testid={id}>
          <dt>{label}</dt>
          <dd data-tone={tone}>
            {value}
            {note && <small>{note}</small>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

interface PageHeadProps {
  title: ReactNode;
  subtitle?: ReactNode;
  /** State chips, beside the title. */
  status?: ReactNode;
  /** The page's `Action`s. A subject's page has its bar below the head instead. */
  children?: ReactNode;
}

export function PageHead({ title, subtitle, status, children }: PageHeadProps) {
  const heading = useHeadingFocus();
  return (
    <header className="sr-head">
      <div className="sr-head-text">
        <div className="sr-head-title">
          <h1 ref={heading} tabIndex={-1}>
            {title}
          </h1>
          {status}
        </div>
        {subtitle && <SoftParagraph>{subtitle}</SoftParagraph>}
      </div>
      {children && <ActionBar scope="head">{children}</ActionBar>}
    </header>
  );
}

export function Section(props: { title: string; actions?: ReactNode; children: ReactNode; id?: string }) {
  const id = useId();
  return (
    <section className="sr-section" aria-labelledby={id} data-testid={props.id}>
      <div className="sr-section-head">
        <h2 id={id}>{props.title}</h2>
        {props.actions}
      </div>
      {props.children}
    </section>
  );
}

/** A list of labels and values. Entries without a value are omitted. */
export function Facts(props: { items: Array<[string, ReactNode]> }) {
  return (
    <dl className="sr-facts">
      {props.items.map(([name, value]) =>
        value === null || value === undefined || value === false || value === "" ? null : (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ),
      )}
    </dl>
  );
}

interface BannerProps {
  tone: "refused" | "late" | "agreed" | "signed";
  title: ReactNode;
  children?: ReactNode;
  id?: string;
  /** Stays beside the control that it answers, instead of joining the page's notices. */
  isInline?: boolean;
}

export function Banner({ tone, id, title, children, isInline }: BannerProps) {
  const banner = (
    <div className={`sr-banner sr-tone-${tone}`} data-testid={id} role="status">
      <IconAlertTriangle size={18} aria-hidden="true" />
      <div>
        <strong>{title}</strong>
        {children && <div className="sr-banner-more">{children}</div>}
      </div>
    </div>
  );
  return isInline ? banner : <PlacedNotice>{banner}</PlacedNotice>;
}

export function EmptyState(props: { children: ReactNode; action?: ReactNode }) {
  return (
    <div className="sr-empty">
      <p>{props.children}</p>
      {props.action}
    </div>
  );
}

/** An explanation in soft text, close to what it explains. */
export const Hint = (props: ComponentProps<"p">) => <p className="sr-soft sr-tight" {...props} />;

export const SoftParagraph = (props: ComponentProps<"p">) => <p className="sr-soft" {...props} />;

export const Paragraph = (props: ComponentProps<"p">) => <p className="sr-tight" {...props} />;

export const Soft = (props: ComponentProps<"span">) => <span className="sr-soft" {...props} />;

/** A small second line, as in a table cell. */
export const Subline = (props: ComponentProps<"small">) => <small className="sr-soft sr-block" {...props} />;

export const Link = (props: ComponentProps<"a">) => <a className="sr-link" {...props} />;

/** A list without bullets. */
export const PlainList = (props: ComponentProps<"ul">) => <ul className="sr-plain" {...props} />;

export const ButtonRow = (props: ComponentProps<"div">) => <div className="sr-actions" {...props} />;

/** The facts at the top of a subject's page. Its notices precede them, unless it has a `NoticeArea` further up. */
export function DetailTop({ children, ...rest }: ComponentProps<"div">) {
  return (
    <div className="sr-detail-top" {...rest}>
      <NoticeArea />
      {children}
    </div>
  );
}

/** The state chips below a subject's heading. */
export const StateRow = (props: ComponentProps<"div">) => <div className="sr-line sr-detail-states" {...props} />;

/** A button that looks like text and reveals more. */
export const UnfoldButton = (props: ComponentProps<"button">) => (
  <button type="button" className="sr-unfold" {...props} />
);

type NativeButtonProps = ButtonProps & ElementProps<"button", keyof ButtonProps>;

/** A button for the way out of a form, such as Back or Cancel. */
export const QuietButton = (props: NativeButtonProps) => <Button variant="subtle" color="gray" {...props} />;

/** A table's header row. `null` gives an empty corner cell. */
export function TableHead(props: { columns: Array<string | null> }) {
  return (
    <thead>
      <tr>
        {props.columns.map((label, n) =>
          label === null ? (
            <td key={n} />
          ) : (
            <th key={n} scope="col">
              {label}
            </th>
          ),
        )}
      </tr>
    </thead>
  );
}

export const Warning = (props: ComponentProps<"p">) => <p className="sr-warn" {...props} />;

export const Mono = (props: ComponentProps<"span">) => <span className="sr-mono" {...props} />;

export const FormFoot = (props: ComponentProps<"div">) => <div className="sr-form-foot" {...props} />;

/** An outlined button for a lesser action, compact unless a size is given. */
export const SecondaryButton = (props: NativeButtonProps) => <Button size="compact-sm" variant="default" {...props} />;

/** The frame of a subject's page or panel. */
export function DetailPage(props: { subject: string; children: ReactNode }) {
  return <NoticePage id={`detail-${props.subject}`}>{props.children}</NoticePage>;
}

/** A form that calls `onSubmit` instead of reloading the page. */
export function SubmitForm({ onSubmit, ...rest }: ComponentProps<"form"> & { onSubmit(): void }) {
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSubmit();
  };
  return <form onSubmit={submit} {...rest} />;
}

export function PageFrame({ layout, ...rest }: ComponentProps<"div"> & { layout: "narrow" | "wide" | "list" }) {
  return <div className={`sr-page sr-page-${layout}`} {...rest} />;
}

/** The frame of a form field that has several inputs. */
export function Fieldset(props: { path: string; legend: ReactNode; children: ReactNode }) {
  return (
    <fieldset className="sr-list-field" data-testid={`field-${props.path}`}>
      <legend>{props.legend}</legend>
      {props.children}
    </fieldset>
  );
}

export const IconButton = (props: ActionIconProps & ElementProps<"button", keyof ActionIconProps>) => (
  <ActionIcon variant="subtle" color="gray" {...props} />
);

/** The introduction below a heading of the first run. */
export const Lead = (props: ComponentProps<"p">) => <p className="sr-soft sr-first-lead" {...props} />;

export const Note = (props: ComponentProps<"p">) => <p className="sr-soft sr-note" {...props} />;

/** A number within text. */
export const Digits = (props: ComponentProps<"span">) => <span className="sr-num" {...props} />;
