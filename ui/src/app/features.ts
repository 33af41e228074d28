// The feature registry: lists all features and merges their declarations. No other module imports them all.

import type { ComponentType } from "react";
import { home } from "../features/app/home";
import { ledger } from "../features/app/ledger";
import { partners } from "../features/app/partners";
import { settings } from "../features/app/settings";
import { customs } from "../features/customs/cases";
import { sanctions } from "../features/customs/sanctions";
import { account } from "../features/finance/account";
import { credit } from "../features/finance/credit";
import { supplyChain } from "../features/goods/supply-chain";
import { verify } from "../features/goods/verify";
import { feeds } from "../features/import/feeds";
import { fileImport } from "../features/import/files";
import { network } from "../features/membership/alliance";
import { consent } from "../features/membership/consent";
import { grants } from "../features/membership/grants";
import { parties } from "../features/membership/parties";
import { keys } from "../features/membership/parties/keys";
import { parcels } from "../features/parcels";
import { recall } from "../features/recall";
import { logistics } from "../features/shipping/logistics";
import { scan } from "../features/shipping/receiving";
import { contracts } from "../features/trade/contracts";
import { marketplace } from "../features/trade/marketplace";
import { orders } from "../features/trade/sales";
import { withInternalNote } from "../shared/form/notes";
import type { Feature } from "../shared/navigation/feature";
import type { Parts } from "../shared/navigation/parts";
import type { DetailProps } from "../shared/subject/SubjectLoader";

/** In the order of the navigation rail and the command palette. */
const DECLARATIONS = [
  home,
  supplyChain,
  recall,
  marketplace,
  contracts,
  account,
  orders,
  parcels,
  logistics,
  customs,
  credit,
  partners,
  parties,
  sanctions,
  grants,
  consent,
  fileImport,
  feeds,
  verify,
  ledger,
  network,
  scan,
  keys,
  settings,
] as const;

export const FEATURES: readonly Feature[] = DECLARATIONS;
export const NAV_ENTRIES = FEATURES.flatMap((feature) => feature.nav ?? []);
export const PAGES = new Map(FEATURES.flatMap((feature) => Object.entries(feature.pages ?? {})));
export const FORMS = FEATURES.flatMap((feature) => feature.forms ?? []).map(withInternalNote);

type SubjectTypesOf<F> = F extends { details: infer Details } ? keyof Details : never;

/** Typed by the declared keys, so that a subject type without a detail view is a compile error. */
export const DETAIL_VIEWS: Record<
  SubjectTypesOf<(typeof DECLARATIONS)[number]>,
  ComponentType<DetailProps>
> = Object.assign({}, ...FEATURES.map((feature) => feature.details));

type PartNamesOf<F> = F extends { parts: infer Declared } ? keyof Declared : never;

/** Typed by the declared keys, so that a part which no feature declares is a compile error where this is provided. */
export const PARTS: Pick<Parts, PartNamesOf<(typeof DECLARATIONS)[number]>> = Object.assign(
  {},
  ...FEATURES.map((feature) => feature.parts),
);
