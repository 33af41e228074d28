// A file drop zone, with helpers for reading files as base64.

import { Button, FileButton } from "@mantine/core";
import { IconFileImport } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";

/** No call takes a larger file. */
export const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** Unless a form catches it, `OversizedFileDialog` shows it. */
export class OversizedFileError extends Error {}

/** A file's content as base64. An oversized file is refused unread, since reading it would freeze the window. */
export async function base64Of(file: Blob): Promise<string> {
  if (file.size > MAX_FILE_BYTES) throw new OversizedFileError();
  const bytes = new Uint8Array(await file.arrayBuffer());
  let text = "";
  // Convert in chunks, because the number of function arguments is limited.
  for (let at = 0; at < bytes.length; at += 0x8000) text += String.fromCharCode(...bytes.subarray(at, at + 0x8000));
  return btoa(text);
}

/** A drop zone with a button that opens the file picker. */
export function FileDrop(props: {
  id: string;
  title: string;
  button: string;
  accept?: string;
  /** Takes one row, to leave room for a result. */
  isCompact?: boolean;
  onFile(file: File): void;
  children?: ReactNode;
}) {
  const [over, setOver] = useState(false);
  return (
    <fieldset
      className={over ? "sr-drop sr-drop-over" : "sr-drop"}
      data-compact={props.isCompact || undefined}
      data-testid={props.id}
      aria-label={props.title}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        const file = event.dataTransfer.files[0];
        if (file) props.onFile(file);
      }}
    >
      <IconFileImport size={32} stroke={1.4} aria-hidden="true" />
      <p>{props.title}</p>
      <FileButton
        onChange={(file) => file && props.onFile(file)}
        accept={props.accept}
        inputProps={{ "aria-label": props.button, "data-testid": `${props.id}-file` } as object}
      >
        {(button) => (
          <Button variant="default" size="sm" {...button}>
            {props.button}
          </Button>
        )}
      </FileButton>
      {props.children}
    </fieldset>
  );
}

export const fromBase64 = (content: string) => Uint8Array.from(atob(content), (c) => c.charCodeAt(0));
