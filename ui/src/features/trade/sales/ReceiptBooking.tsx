// What a goods receipt asks for where the supplier has sent no file: its packages, and how to book the goods.

import { Checkbox, SimpleGrid, Stack, TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { UserError } from "../../../api/generated";
import { CountryField } from "../../../shared/form/Fields";
import { useLocale } from "../../../shared/format";
import { Parser } from "../billing/inputs";

export interface Booking {
  addsLots: boolean;
  origin?: string;
  /** As typed. */
  madeOn?: string;
  /** As typed; absent if the shipment states them. */
  packages?: string;
}

export function parseMadeOn({ addsLots, madeOn }: Booking, path: string) {
  const parser = new Parser();
  const day = addsLots && madeOn?.trim() ? parser.day(`${path}.made_on`, madeOn) : undefined;
  return { day, errors: parser.problems };
}

export function bookingErrors(booking: Booking, path: string): UserError[] {
  const [{ addsLots, origin, packages }, { errors }] = [booking, parseMadeOn(booking, path)];
  const add = (code: string, member: string) =>
    errors.push({ code, field: `${path}.${member}`, values: {}, retry: false });
  if (addsLots && !origin) add("required", "origin");
  if (packages !== undefined && !/^[1-9]\d{0,5}$/.test(packages))
    add(packages ? "not-a-number" : "required", "packages");
  return errors;
}

export function BookingFields(props: {
  booking: Booking;
  path: string;
  problems: UserError[];
  set(next: Booking): void;
}) {
  const { t } = useLocale();
  const { booking, path, set } = props;
  const errorOf = (member: string) => {
    const problem = props.problems.find((one) => one.field === `${path}.${member}`);
    return problem && errorMessage(t, problem);
  };
  return (
    <Stack mt="sm" gap="sm">
      <Checkbox
        label={t("stock.book-receipt")}
        description={t("stock.book-receipt-why")}
        checked={booking.addsLots}
        onChange={(event) => set({ ...booking, addsLots: event.currentTarget.checked })}
      />
      <SimpleGrid cols={2}>
        {booking.addsLots && (
          <CountryField
            label={t("fields.origin")}
            path={`${path}.origin`}
            required
            error={errorOf("origin")}
            value={booking.origin}
            set={(origin) => set({ ...booking, origin: origin as string | undefined })}
          />
        )}
        {booking.packages !== undefined && (
          <TextInput
            label={t("fields.packages")}
            withAsterisk
            inputMode="numeric"
            error={errorOf("packages")}
            value={booking.packages}
            onChange={(event) => set({ ...booking, packages: event.currentTarget.value.normalize("NFKC").trim() })}
            data-testid={`field-${path}.packages`}
          />
        )}
        {booking.addsLots && (
          <TextInput
            label={t("stock.receipt-made")}
            description={t("stock.receipt-made-why")}
            inputWrapperOrder={["label", "input", "description", "error"]}
            error={errorOf("made_on")}
            value={booking.madeOn ?? ""}
            onChange={(event) => set({ ...booking, madeOn: event.currentTarget.value })}
            data-testid={`field-${path}.made_on`}
          />
        )}
      </SimpleGrid>
    </Stack>
  );
}
