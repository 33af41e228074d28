// Country options: ISO 3166-1 alpha-2 codes as used by the UN/LOCODE list (November 2026). Names come from `Intl` in
// every language.

import { displayNames } from "../format/displayNames";
import type { Formats } from "../format/format";
import type { Choice } from "../inputs/SearchSelect";

const COUNTRY_CODES =
  "AE AF AG AI AL AM AO AQ AR AS AT AU AW AZ BA BB BD BE BF BG BH BI BJ BM BN BO BQ BR BS BT BW BY BZ CA CC CD " +
  "CF CG CH CI CK CL CM CN CO CR CU CV CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB " +
  "GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IQ IR IS IT JE JM JO JP " +
  "KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LK LR LS LT LU LV LY MA MC MD ME MG MH MK ML MM MN MO MP MQ MR MS " +
  "MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PR PS PT PW PY QA RE RO " +
  "RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SN SO SR SS ST SV SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV " +
  "TW TZ UA UG US UY UZ VC VE VG VI VN VU WF WS YE YT ZA ZM ZW";

export const COUNTRIES = COUNTRY_CODES.split(" ");

/** Select options, sorted by name in the user's language. */
export function countryChoices(f: Formats): Choice[] {
  const { compare } = new Intl.Collator(f.language);
  const choices = COUNTRIES.map((code) => ({
    value: code,
    label: `${f.country(code)} (${code})`,
    aliases: () => displayNames("region", code),
  }));
  return choices.sort((a, b) => compare(a.label, b.label));
}
