// The HTTP transport, for a browser connected to `sealroad serve`. The token arrives once in the URL (`?token=…` or
// `#token=…`), is removed from it at once to stay out of the history, and is stored for the lifetime of the tab.

import { asUserError } from "./errors";
import type { CoreEvent, Transport } from "./host";

const TOKEN_STORAGE_KEY = "sealroad-token";

function readToken(): string {
  const fromUrl = /[#?&]token=([^&#]+)/.exec(window.location.search + window.location.hash)?.[1];
  if (fromUrl) {
    sessionStorage.setItem(TOKEN_STORAGE_KEY, decodeURIComponent(fromUrl));
    history.replaceState(null, "", `${window.location.pathname}#/`);
  }
  return sessionStorage.getItem(TOKEN_STORAGE_KEY) ?? "";
}

async function parseResponse(response: Response): Promise<unknown> {
  const body: unknown = await response.json().catch(() => null);
  if (response.ok) return body;
  throw asUserError(body ?? { code: response.status === 401 ? "not-allowed" : "no-answer" });
}

export function httpTransport(): Transport {
  const secret = readToken();
  return {
    async send(request) {
      const sent = fetch("/call", {
        method: "POST",
        headers: { "content-type": "application/json", "x-sealroad-token": secret },
        body: JSON.stringify(request),
      }).catch(() => {
        throw asUserError({ code: "no-answer", retry: true });
      });
      return parseResponse(await sent);
    },
    listen(listener) {
      if (typeof EventSource === "undefined") return () => undefined;
      const source = new EventSource(`/events?token=${encodeURIComponent(secret)}`);
      source.onmessage = (message) => listener(JSON.parse(message.data) as CoreEvent);
      return () => source.close();
    },
  };
}
