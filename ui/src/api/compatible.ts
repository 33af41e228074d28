// Compile-time check that every call of each release is still a valid call.

import type { Call } from "./generated";
import type { Call as ReleasedCall } from "./generated/released";
import type { Call as SecondReleaseCall } from "./generated/released-5fc36cd6";
import type { Call as FourthReleaseCall } from "./generated/released-536ddc57";
import type { Call as ThirdReleaseCall } from "./generated/released-c9197422";

type AssertCall<T extends Call> = T;

export type ReleasedCallsStillValid = AssertCall<
  ReleasedCall | SecondReleaseCall | ThirdReleaseCall | FourthReleaseCall
>;
