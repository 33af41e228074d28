// Test fixtures for the keys page: a root key, a clerk's key and a recovery kit.

import type { KeyLine, KeysPage, KitLine } from "../../../../api/generated";

const didKey = (letter: string) => `did:key:z6Mk${letter.repeat(44)}`;

export const CLERK_KEY: KeyLine = {
  key: didKey("c"),
  fingerprint: "a1b2 c3d4 e5f6 0718",
  holder: "clerk",
  label: "Clerk 2",
  kinds: ["logistics.*"],
  height: 12,
  since: "2026-11-01T08:00:00.000Z",
  until: null,
  standing: "in-force",
  revoked_height: null,
  revoked: null,
  suspected_since: null,
  doubtful: false,
  here: false,
};

export const ROOT_KEY: KeyLine = {
  ...CLERK_KEY,
  key: didKey("r"),
  fingerprint: "0011 2233 4455 6677",
  holder: null,
  label: "",
  kinds: ["*"],
  height: 1,
  here: true,
};

export const RECOVERY_KIT: KitLine = {
  key: didKey("k"),
  fingerprint: "9f9e 8d8c 7b7a 6968",
  named: "2026-11-02T08:00:00.000Z",
  doubtful: false,
  made: "2026-11-02T07:40:00.000Z",
  tried: "2026-11-02T07:50:00.000Z",
  file: null,
};

export const KEYS_PAGE: KeysPage = {
  party: ROOT_KEY.key,
  root: ROOT_KEY,
  kit: RECOVERY_KIT,
  new_kit: null,
  keys: [CLERK_KEY],
  ours: { key: ROOT_KEY.key, fingerprint: ROOT_KEY.fingerprint, standing: "root" },
  pending: [],
  invitations: [],
  folder: "/media/a/Downloads",
};
