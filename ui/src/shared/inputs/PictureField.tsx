// A field for a picture, which it scales down so that a sealed value can hold it.

import { FileButton } from "@mantine/core";
import { useState } from "react";
import { ButtonRow, QuietButton, SecondaryButton, Warning } from "../../components/Blocks";
import { base64Of } from "../../components/FileDrop";
import { useLocale } from "../format/format";
import "./pictureField.css";

/** Prints 5 cm at 300 dpi. */
const MAX_SIDE_PIXELS = 600;
const MAX_BYTES = 200 * 1024;

/** Re-encodes a picture within the limits, as base64; null if the file is none. Only PNG keeps transparency. */
async function scaleDown(file: File): Promise<string | null> {
  const picture = await createImageBitmap(file).catch(() => null);
  if (!picture) return null;
  const type = file.type === "image/jpeg" ? file.type : "image/png";
  for (let scale = Math.min(1, MAX_SIDE_PIXELS / Math.max(picture.width, picture.height)); ; scale *= 0.8) {
    const canvas = document.createElement("canvas");
    canvas.width = Math.max(1, Math.round(picture.width * scale));
    canvas.height = Math.max(1, Math.round(picture.height * scale));
    const context = canvas.getContext("2d");
    if (!context) return null;
    context.imageSmoothingQuality = "high";
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const scaled = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, type, 0.9));
    if (!scaled || scaled.size <= MAX_BYTES) return scaled && base64Of(scaled);
  }
}

export function PictureField(props: {
  id: string;
  label: string;
  content: string;
  disabled?: boolean;
  onChange(content: string): void;
}) {
  const { t } = useLocale();
  const { id, label, content, disabled, onChange } = props;
  const [refused, setRefused] = useState<string | null>(null);
  const take = async (file: File) => {
    const scaled = await scaleDown(file);
    setRefused(scaled ? null : file.name);
    if (scaled) onChange(scaled);
  };
  const type = content.startsWith("/9j/") ? "jpeg" : "png";
  return (
    <fieldset className="sr-picture-field" disabled={disabled}>
      <legend>{label}</legend>
      <div>{content && <img src={`data:image/${type};base64,${content}`} alt={label} />}</div>
      <ButtonRow>
        <FileButton
          key={content.length}
          onChange={(file) => file && take(file)}
          accept="image/png,image/jpeg"
          inputProps={{ "aria-label": label, "data-testid": `${id}-file` } as object}
        >
          {(button) => <SecondaryButton {...button}>{t("letterhead.choose")}</SecondaryButton>}
        </FileButton>
        {content && (
          <QuietButton size="compact-sm" onClick={() => onChange("")} data-testid={`${id}-remove`}>
            {t("letterhead.remove")}
          </QuietButton>
        )}
      </ButtonRow>
      {refused && <Warning role="alert">{t("letterhead.no-picture", { name: refused })}</Warning>}
    </fieldset>
  );
}
