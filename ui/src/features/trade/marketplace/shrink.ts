// Shrinks listing pictures so that they can be sent in one piece. Re-encoding also strips camera metadata such as
// place, time and owner.

/** Limits of a picture: the longest side in pixels, and the size in bytes. */
const MAX_SIDE_PIXELS = 1_600;
const MAX_BYTES = 1_048_576;

function renderJpeg(picture: ImageBitmap, scale: number): Promise<Blob | null> {
  const canvas = document.createElement("canvas");
  canvas.width = Math.max(1, Math.round(picture.width * scale));
  canvas.height = Math.max(1, Math.round(picture.height * scale));
  const context = canvas.getContext("2d");
  if (!context) return Promise.resolve(null);
  // JPEG would render transparent pixels black.
  context.fillStyle = "#fff";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", 0.85));
}

/** Re-encodes an image within the limits; null if the file is not an image. */
export async function shrinkPicture(file: Blob): Promise<Blob | null> {
  const picture = await createImageBitmap(file).catch(() => null);
  if (!picture) return null;
  let scale = Math.min(1, MAX_SIDE_PIXELS / Math.max(picture.width, picture.height));
  let jpeg = await renderJpeg(picture, scale);
  while (jpeg && jpeg.size > MAX_BYTES) {
    scale *= 0.7;
    jpeg = await renderJpeg(picture, scale);
  }
  return jpeg;
}
