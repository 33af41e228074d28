// Vite and Vitest configuration of the desktop UI.

import { rmSync } from "node:fs";
import { resolve } from "node:path";
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { defineConfig } from "vitest/config";

/**
 * Removes only the assets of the previous app build. `verify.html` and `passport.html` in the same folder come from
 * separate builds (`vite.verify.config.ts`) and must survive.
 */
function cleanAssets(): Plugin {
  let assets = "";
  return {
    name: "sealroad-empty-own",
    apply: "build",
    configResolved(config) {
      assets = resolve(config.root, config.build.outDir, config.build.assetsDir);
    },
    buildStart() {
      rmSync(assets, { recursive: true, force: true });
    },
  };
}

/**
 * Escapes non-ASCII characters where that saves memory: a single one makes the engine store the whole file at two bytes
 * per character.
 */
function escapeNonAscii(): Plugin {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return {
    name: "sealroad-narrow",
    apply: "build",
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== "chunk") continue;
        const code = file.code.replace(/[^\0-\x7f]/g, escaped);
        if (code.length < file.code.length * 2) file.code = code;
      }
    },
  };
}

// The window and `sealroad serve` both load these files from disk, so paths are relative and nothing is loaded from
// elsewhere.
export default defineConfig({
  base: "./",
  plugins: [react(), cleanAssets(), escapeNonAscii()],
  server: {
    host: "127.0.0.1",
    port: 1420,
    strictPort: true,
    // Vite checks a single file both with and without its query.
    fs: {
      allow: [
        ".",
        "../assets/reference",
        "../assets/consumers",
        "../locales",
        "../docs",
        ...["../CHANGELOG.md", "../SECURITY.md"].flatMap((file) => [file, `${file}?raw`]),
      ],
    },
  },
  build: {
    outDir: "dist",
    emptyOutDir: false,
    target: "es2022",
    assetsInlineLimit: 0,
  },
  test: {
    // These timeouts only catch hangs: a test takes four times as long when other suites run in parallel.
    testTimeout: 90_000,
    hookTimeout: 90_000,
    expect: { poll: { timeout: 20_000 } },
    css: false,
    env: { TZ: "UTC" },
    setupFiles: ["src/test/date.ts"],
    // Loading jsdom, React and Mantine anew would take longer than most files do. `src/test/setup.ts` resets the state.
    isolate: false,
    restoreMocks: true,
    // Rendering makes much short-lived garbage.
    execArgv: ["--max-semi-space-size=64"],
    projects: [
      {
        extends: true,
        test: {
          name: "app",
          environment: "jsdom",
          include: ["src/**/*.test.{ts,tsx}"],
          exclude: ["src/verify/**"],
          setupFiles: ["src/test/setup.ts"],
        },
      },
      // The verifier's tests need no window or app setup.
      { extends: true, test: { name: "verify", environment: "node", include: ["src/verify/**/*.test.ts"] } },
    ],
  },
});
