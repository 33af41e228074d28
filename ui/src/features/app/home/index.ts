// Declares the feature for the Home page, which is loaded eagerly because every session starts there.

import { IconHome } from "@tabler/icons-react";
import { createElement } from "react";
import type { Feature } from "../../../shared/navigation/feature";
import { HomePage } from "./Page";

export const home = {
  pages: { "": () => createElement(HomePage) },
  nav: { name: "home", path: [], icon: IconHome },
} satisfies Feature;
