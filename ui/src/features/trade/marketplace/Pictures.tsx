// Displays listing pictures and provides the form field that uploads them. A listing references pictures by hash.

import { Button, FileButton } from "@mantine/core";
import { IconPhoto, IconPhotoPlus } from "@tabler/icons-react";
import { useRef, useState } from "react";
import { asUserError, errorMessage } from "../../../api/errors";
import type { JsonValue, Picture, UserError } from "../../../api/generated";
import { call } from "../../../api/host";
import { Fieldset } from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { assembleBody } from "../../../shared/form/assemble";
import { problemAt } from "../../../shared/form/Fields";
import { LocalTextField } from "../../../shared/form/pickers";
import type { CustomField, CustomFieldProps, Field } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { RemoveButton } from "../../../shared/inputs/controls";
import { useSession } from "../../../shared/session/session";
import { usePicture } from "./ListingCells";
import { shrinkPicture } from "./shrink";

/** Maximum number of pictures per listing. */
const MAX_PICTURES = 8;

interface ListingPictureProps {
  hash: string;
  seller: string;
  /** The alternative text. */
  alt: string;
}

export function ListingPicture({ hash, seller, alt: shows }: ListingPictureProps) {
  const { t } = useLocale();
  const found = usePicture(hash, seller);
  const address = found.data?.address;
  if (address) return <img className="sr-picture" src={address} alt={shows} />;
  return (
    <div className="sr-picture sr-picture-none">
      <IconPhoto size={20} stroke={1.4} aria-hidden="true" />
      <span>{shows}</span>
      {(found.data || found.isError) && <small className="sr-soft">{t("market.picture-later")}</small>}
    </div>
  );
}

const CAPTION_FIELDS: Field[] = [{ path: "shows", type: "local" }];

function PicturesInput(props: CustomFieldProps) {
  const { t } = useLocale();
  const session = useSession();
  const pictures = (props.value ?? []) as Picture[];
  // Tracks the latest props, since other fields may be edited during the upload.
  const latestProps = useRef(props);
  latestProps.current = props;
  const [busy, setBusy] = useState(false);
  const [uploadError, setUploadError] = useState<UserError | null>(null);
  const upload = async (files: File[]) => {
    setBusy(true);
    setUploadError(null);
    const uploaded = new Map<string, Picture>();
    try {
      for (const file of files.slice(0, MAX_PICTURES - pictures.length)) {
        // A file that cannot be decoded is sent as it is, and the core rejects it as not a picture.
        const content = await base64Of((await shrinkPicture(file)) ?? file);
        const { hash } = await call({ call: "picture-keep", file: content });
        uploaded.set(hash, { hash, shows: {} });
        const others = ((latestProps.current.value ?? []) as Picture[]).filter((one) => !uploaded.has(one.hash));
        latestProps.current.set([...others, ...uploaded.values()]);
      }
    } catch (problem) {
      setUploadError(asUserError(problem));
    } finally {
      setBusy(false);
    }
  };
  return (
    <Fieldset path={props.path} legend={props.label}>
      {pictures.map((picture, n) => (
        <PictureEntry
          key={picture.hash}
          {...props}
          n={n}
          picture={picture}
          seller={session.party ?? ""}
          set={(next) => props.set(pictures.flatMap((one, m) => (m === n ? next : one)))}
        />
      ))}
      {uploadError && (
        <p className="sr-field-error" role="alert">
          {errorMessage(t, uploadError)}
        </p>
      )}
      {pictures.length < MAX_PICTURES && (
        <FileButton
          multiple
          accept="image/*"
          onChange={upload}
          inputProps={{ "aria-label": t("market.picture-add"), "data-testid": "picture-file" } as object}
        >
          {(button) => (
            <Button {...button} size="xs" variant="default" loading={busy} leftSection={<IconPhotoPlus size={14} />}>
              {t("market.picture-add")}
            </Button>
          )}
        </FileButton>
      )}
    </Fieldset>
  );
}

interface PictureEntryProps extends Omit<CustomFieldProps, "set"> {
  n: number;
  picture: Picture;
  seller: string;
  /** Replaces the picture; an empty list removes it. */
  set(next: Picture[]): void;
}

function PictureEntry(props: PictureEntryProps) {
  const { t, f } = useLocale();
  const { picture, n } = props;
  const path = `${props.path}.${n}.shows`;
  const problem = problemAt(props.problems, path, true);
  return (
    <div className="sr-list-entry sr-picture-entry">
      <ListingPicture hash={picture.hash} seller={props.seller} alt={f.local(picture.shows)} />
      <LocalTextField
        label={t("fields.shows")}
        path={path}
        required
        error={problem && errorMessage(t, problem)}
        value={picture.shows}
        set={(shows) => props.set([{ ...picture, shows: shows as Picture["shows"] }])}
      />
      <RemoveButton index={n} onClick={() => props.set([])} />
    </div>
  );
}

export const picturesField: CustomField = {
  Input: PicturesInput,
  parse(value, path) {
    const entries = (value ?? []) as Picture[];
    const assembled = entries.map((picture, n) => assembleBody(CAPTION_FIELDS, { ...picture }, `${path}.${n}.`));
    return {
      value: assembled.map((one, n) => ({ hash: entries[n]?.hash, ...one.body })) as unknown as JsonValue,
      inner: assembled.flatMap((one) => one.problems),
    };
  },
  fill: (value) => value,
};
