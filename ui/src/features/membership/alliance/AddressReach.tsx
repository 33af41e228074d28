// Says who can reach an address, before a ledger is opened at it.

import { useDebouncedValue } from "@mantine/hooks";
import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { Hint, Warning } from "../../../components/Blocks";

const TYPING_PAUSE_MS = 200;

export function AddressReach(props: { address: string }) {
  const { t } = useTranslation();
  const [address] = useDebouncedValue(props.address.trim(), TYPING_PAUSE_MS);
  const reach = useCall({ call: "address-reach", address }, { enabled: /:\d+$/.test(address) }).data;
  if (!reach) return null;
  const Line = reach === "internet" ? Hint : Warning;
  return <Line data-testid="address-reach">{t(`network.reach.${reach}`)}</Line>;
}
