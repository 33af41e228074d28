// Compile-time check that every call of the first release is still a valid call.

import type { Call } from "./generated";
import type { Call as ReleasedCall } from "./generated/released";

type AssertCall<T extends Call> = T;

export type ReleasedCallsStillValid = AssertCall<ReleasedCall>;
