// Verifies W3C credentials with @digitalbazaar/vc alone, offline: a JSON array of them on stdin, an array of booleans on stdout.
// src-tauri/app/tests/calls/app/export/credentials.rs gives it what the program exports.
import { json } from "node:stream/consumers";
import { DataIntegrityProof } from "@digitalbazaar/data-integrity";
import { driver } from "@digitalbazaar/did-method-key";
import * as multikey from "@digitalbazaar/ed25519-multikey";
import { createVerifyCryptosuite } from "@digitalbazaar/eddsa-jcs-2022-cryptosuite";
import { defaultDocumentLoader, verifyCredential } from "@digitalbazaar/vc";

const keys = driver();
keys.use({ multibaseMultikeyHeader: "z6Mk", fromMultibase: multikey.from });

async function documentLoader(url) {
  if (!url.startsWith("did:key:")) return defaultDocumentLoader(url);
  return { contextUrl: null, documentUrl: url, document: await keys.get({ url }) };
}

const verdicts = [];
for (const credential of await json(process.stdin)) {
  const suite = new DataIntegrityProof({ cryptosuite: createVerifyCryptosuite() });
  const outcome = await verifyCredential({ credential, suite, documentLoader });
  if (!outcome.verified) console.error(String(outcome.error?.errors ?? outcome.error));
  verdicts.push(outcome.verified);
}
console.log(JSON.stringify(verdicts));
