// Declares the feature for validators, members, direct exchange and migration.

import { IconAffiliate } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { forms } from "./forms";

const NetworkPage = lazyComponent(async () => (await import("./Page")).NetworkPage);
const OperatorsPage = lazyComponent(async () => (await import("./Operators")).OperatorsPage);
const DirectExchangeScreen = lazyComponent(
  async () => (await import("../direct-exchange/DirectExchange")).DirectExchangeScreen,
);
const RejectedScreen = lazyComponent(async () => (await import("../direct-exchange/DirectExchange")).RejectedScreen);
const MovePage = lazyComponent(async () => (await import("./Move")).MovePage);
const MigratePage = lazyComponent(async () => (await import("./Migrate")).MigratePage);

export const network = {
  pages: {
    network: () => createElement(NetworkPage),
    "network/operators": () => createElement(OperatorsPage),
    "network/bring": () => createElement(MigratePage),
    "network/move": () => createElement(MovePage),
    "network/rejected": () => createElement(RejectedScreen),
    "network/desks": ({ query }) => createElement(DirectExchangeScreen, { section: query.get("at") }),
  },
  forms,
  nav: { name: "network", path: ["network"], icon: IconAffiliate },
  commands: (session) =>
    session.shared
      ? [
          {
            key: "invite",
            labelKey: "network.invite",
            href: routeUrl(["network"], { invite: "1" }),
            synonymKeys: ["search.also.invite"],
          },
          {
            key: "desks",
            labelKey: "desks.title",
            href: routeUrl(["network", "desks"]),
            synonymKeys: ["search.also.desks"],
          },
        ]
      : [],
} satisfies Feature;
