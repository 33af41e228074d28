// The row above every page of the sample: the tour, or else the choice of company and the way out.

import { Button } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { resetQueriesForParty, useRefreshingMutation } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Soft } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner, PagePlaceholder } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { leaveUnreadable } from "./leaveUnreadable";
import { FIRMS, SCENES } from "./scenes";
import { TourBar } from "./TourBar";
import { useTour } from "./useTour";

/** The companies of the tour, and the bank that its credit stop speaks of; as positions like `FIRMS`. */
const OFFERED: number[] = [...Object.values(FIRMS), 6];

/** Selects which sample firm to act as, listing each with its roles. A call may have chosen one that is not offered. */
function IdentitySwitcher(props: { busy: boolean; onSwitch(party: string): void }) {
  const { t, f } = useLocale();
  const session = useSession();
  const at = session.shoes.findIndex((identity) => identity.party === session.party);
  const options = session.shoes
    .filter((_, place) => place === at || OFFERED.includes(place))
    .map((identity) => ({ value: identity.party ?? "", label: f.local(identity.profile.name) }));
  const rolesOf = (at: number) =>
    f.list((session.shoes[at]?.profile.roles ?? []).map((role) => t(`values.roles.${role}`)));
  return (
    <Select
      className="sr-identity"
      size="xs"
      data={options}
      value={session.party}
      allowDeselect={false}
      disabled={props.busy}
      maxDropdownHeight={420}
      aria-label={t("sample.act-as")}
      onChange={(party) => party && props.onSwitch(party)}
      renderOption={({ option }) => {
        const place = session.shoes.findIndex((identity) => identity.party === option.value);
        return (
          <span data-testid={`shoes-${place}`}>
            {option.label}
            <small className="sr-block sr-soft">{rolesOf(place)}</small>
          </span>
        );
      }}
      data-testid="shoes"
      data-at={at}
    />
  );
}

export function SampleBanner() {
  const { t } = useLocale();
  const client = useQueryClient();
  const switchParty = useMutation({
    async mutationFn(party: string) {
      const url = window.location.hash;
      const session = await call({ call: "step-into", party });
      await leaveUnreadable(url);
      resetQueriesForParty(client, session);
    },
  });
  const leave = useRefreshingMutation<"leave-sample">();
  const [confirming, setConfirming] = useState(false);
  const tour = useTour();
  if (tour.scene) {
    return (
      <>
        <TourBar scene={tour.scene} tour={tour} />
        {tour.isBusy && <PagePlaceholder />}
      </>
    );
  }
  return (
    <section className="sr-sample" aria-label={t("sample.banner")} data-testid="sample-banner">
      <span className="sr-sample-text">{t("sample.banner")}</span>
      <Soft>{t("sample.act-as")}</Soft>
      <IdentitySwitcher busy={switchParty.isPending || tour.isBusy} onSwitch={switchParty.mutate} />
      <Button
        size="compact-sm"
        variant="subtle"
        disabled={switchParty.isPending || leave.isPending}
        onClick={() => tour.show(SCENES[0])}
        data-testid="tour-start"
      >
        {t("first.sample")}
      </Button>
      {confirming ? (
        <Button
          size="compact-sm"
          variant="light"
          color="red"
          loading={leave.isPending}
          onClick={() => leave.mutate({ call: "leave-sample" })}
          data-testid="leave-sample-sure"
        >
          {t("sample.leave-sure")}
        </Button>
      ) : (
        <Button size="compact-sm" variant="subtle" onClick={() => setConfirming(true)} data-testid="leave-sample">
          {t("sample.leave")}
        </Button>
      )}
      <ErrorBanner error={switchParty.error ?? leave.error} />
    </section>
  );
}
