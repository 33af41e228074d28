// Vite configuration of the standalone verifier and the passport page, each a single HTML file, and of the Node script.

import { createHash } from "node:crypto";
import { defineConfig, type Plugin, type UserConfig } from "vite";

/** Those of 2020. Earlier versions of Safari have no `BigInt`, which checking a signature needs. */
const OLDEST_BROWSERS = ["safari14", "chrome80", "firefox78"];

/** The Content Security Policy hash source of an inline script or style. */
function cspHashSource(text: string): string {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}

/**
 * Inlines the script and style so that the page is one file that works from disk, with a policy that forbids loading or
 * sending anything else. Only the passport may reach its own site.
 */
function singleFilePlugin(file: string): Plugin {
  return {
    name: "sealroad-one-file",
    enforce: "post",
    generateBundle(_, bundle) {
      const scripts: string[] = [];
      const styles: string[] = [];
      for (const [name, part] of Object.entries(bundle)) {
        if (part.type === "chunk") scripts.push(part.code.replaceAll("</script", "<\\/script"));
        else if (name.endsWith(".css")) styles.push(String(part.source));
        else continue;
        delete bundle[name];
      }
      const page = bundle[file];
      if (page?.type !== "asset") throw new Error(`${file} was not built`);
      if (scripts.length !== 1) throw new Error(`one script was expected, not ${scripts.length}`);
      const reach = file === "passport.html" ? "'self'" : "'none'";
      page.source = inlineAssets(String(page.source), scripts.join(""), styles.join(""), reach);
    },
  };
}

function inlineAssets(page: string, script: string, style: string, reach: string): string {
  const policy = `default-src 'none'; img-src data:; script-src ${cspHashSource(script)}; style-src ${cspHashSource(style)}; base-uri 'none'; connect-src ${reach}; form-action ${reach}`;
  const bare = page
    .replace(/\s*<script\b[^>]*src=[^>]*><\/script>/g, "")
    .replace(/\s*<link\b[^>]*rel="(?:stylesheet|modulepreload)"[^>]*>/g, "");
  // Use replacer functions so that `$` in the script is not treated as a pattern.
  return bare
    .replace(
      /(<meta charset[^>]*>)/,
      (meta) => `${meta}\n<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    )
    .replace("</head>", () => `<style>${style}</style>\n</head>`)
    .replace("</body>", () => `<script type="module">${script}</script>\n</body>`);
}

/** `--mode parcel`: the script that all parcels' pages share. Unlike a module, it also loads from a folder. */
const PARCEL: UserConfig = {
  build: {
    emptyOutDir: false,
    copyPublicDir: false,
    target: OLDEST_BROWSERS,
    lib: { entry: "src/verify/parcel/main.ts", formats: ["iife"], name: "parcel", fileName: () => "parcel.js" },
  },
};

/** `--mode passport` builds the passport page, and `--mode cli` the verifier for Node, as `dist-verify/cli.js`. */
export default defineConfig(({ mode }) => {
  if (mode === "parcel") return PARCEL;
  const file = mode === "passport" ? "passport.html" : "verify.html";
  return mode === "cli"
    ? {
        build: { ssr: "src/verify/cli.ts", outDir: "dist-verify", target: "node20", copyPublicDir: false },
        ssr: { noExternal: true },
      }
    : {
        plugins: [singleFilePlugin(file)],
        build: {
          outDir: "dist",
          emptyOutDir: false,
          copyPublicDir: false,
          target: OLDEST_BROWSERS,
          modulePreload: false,
          cssCodeSplit: false,
          rolldownOptions: { input: file },
        },
      };
});
