// Reads a storage setting from a bucket's address, as the providers' consoles show it.

import type { StorageSetting } from "../../api/generated";

export type Bucket = Pick<StorageSetting, "provider" | "region" | "endpoint" | "bucket" | "folder">;

export const NO_BUCKET: Bucket = { provider: "other", region: "", endpoint: "", bucket: "", folder: "" };

const HOSTS: Array<[Bucket["provider"], RegExp]> = [
  ["oss", /^(?:(?<bucket>[^.]{3,})\.)?(?:s3\.)?oss-(?<region>[a-z0-9-]+?)(?:-internal)?\.aliyuncs\.com$/],
  ["cos", /^(?:(?<bucket>[^.]+)\.)?cos(?:-website)?\.(?<region>[a-z0-9-]+)\.myqcloud\.com$/],
  ["aws", /^(?:(?<bucket>.+)\.)?s3(?:-website|\.dualstack)?(?:[.-](?<region>[a-z0-9-]+))?\.amazonaws\.com(?:\.cn)?$/],
  ["r2", /^(?:(?<bucket>[^.]+)\.)?(?<endpoint>[0-9a-f]{32}(?:\.[a-z]+)?\.r2\.cloudflarestorage\.com)$/],
];

function bucketAt(url: URL): Bucket {
  const path = url.pathname.split("/").filter(Boolean).map(decodeURIComponent);
  for (const [provider, pattern] of HOSTS) {
    const named = pattern.exec(url.hostname)?.groups;
    if (!named) continue;
    const bucket = named.bucket ?? path.shift() ?? "";
    const endpoint = named.endpoint ? `https://${named.endpoint}` : "";
    return { provider, region: named.region ?? "", endpoint, bucket, folder: path.join("/") };
  }
  const [bucket = "", ...folder] = path;
  return { ...NO_BUCKET, endpoint: url.origin, bucket, folder: folder.join("/") };
}

/** What the address does not tell stays empty, and the test then asks for it. */
export function parseBucketAddress(typed: string): Bucket {
  const text = typed.trim();
  const [, scheme, bucket, folder = ""] = /^(s3|oss|cos):\/\/([^/]+)\/?(.*?)\/?$/.exec(text) ?? [];
  if (bucket) return { ...NO_BUCKET, provider: scheme === "oss" || scheme === "cos" ? scheme : "aws", bucket, folder };
  if (/^[\w-]*$/.test(text)) return { ...NO_BUCKET, bucket: text };
  try {
    return bucketAt(new URL(text.includes("://") ? text : `https://${text}`));
  } catch {
    return { ...NO_BUCKET, endpoint: text };
  }
}
