// Says that a filing no longer agrees with its packing or invoice, and leads to its amendment.

import { Button } from "@mantine/core";
import type { Declaration, Detail, FilingDraft, FilingView, LocalText } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation, useSubject } from "../../../api/hooks";
import { Banner, ButtonRow, Hint, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { type Body, viewOf } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";

/** The present quantities and masses, with the codes and descriptions that the declarant has entered. */
function withPresentFigures(filed: Declaration, drafted: Declaration): Declaration {
  const lines = drafted.lines.map((line) => {
    const entered = filed.lines.find(({ product }) => product === line.product);
    const { quantity, net_grams, gross_grams } = line;
    return entered ? { ...entered, quantity, net_grams, gross_grams, origin: line.origin ?? entered.origin } : line;
  });
  return { ...filed, packages: drafted.packages, gross_grams: drafted.gross_grams, lines };
}

export function OutdatedFiling(props: {
  detail: Detail;
  view: FilingView;
  differences: LocalText;
  amendable: boolean;
}) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const { subject, shipment, declaration, versions } = props.view;
  const settle = useRefreshingMutation<"filing-settle">();
  const draft = useCallMutation<"filing-draft">((drafted: FilingDraft) => {
    const entered = props.detail.timeline.find(({ id }) => id === versions.at(-1)?.record)?.private;
    const present = withPresentFigures(declaration, (drafted.body as unknown as FilingView).declaration);
    const privateValues = { ...entered, values: drafted.private.values } as Body;
    openPrefilled("customs.amended", { declaration: present } as unknown as Body, { about: subject, privateValues });
  });
  const amend = () =>
    declaration.regime.startsWith("cn")
      ? navigate(["customs", "declare"], { shipment, side: "cn" })
      : draft.mutate({ call: "filing-draft", shipment, regime: declaration.regime });
  return (
    <Banner
      tone="late"
      title={f.pair(`${t("types.filing")} ${props.view.number}`, t("filings.outdated.title"))}
      id="filing-outdated"
    >
      <p className="sr-paper-lines">{f.local(props.differences)}</p>
      {!props.amendable && <Hint>{t("filings.outdated.closed")}</Hint>}
      {!locked && (
        <ButtonRow>
          {props.amendable && (
            <Button size="sm" loading={draft.isPending} onClick={amend} data-testid="filing-amend">
              {t("filings.outdated.amend")}
            </Button>
          )}
          <SecondaryButton
            size="sm"
            loading={settle.isPending}
            onClick={() => settle.mutate({ call: "filing-settle", filing: subject })}
          >
            {t("filings.outdated.settle")}
          </SecondaryButton>
        </ButtonRow>
      )}
      <ErrorBanner error={draft.error ?? settle.error} />
    </Banner>
  );
}

/** The banner on another page than the filing's, if the filing is ours and outdated. */
export function FilingWarning({ filing }: { filing: string }) {
  const { party } = useSession();
  const enabled = filing.startsWith(`filing:${party}:`);
  const differences = useCall({ call: "customs-check", typed: null, filing }, { enabled }).data?.[0]?.outdated;
  const detail = useSubject(differences ? filing : null).data;
  const view = detail && viewOf(detail, "filing");
  if (!differences || !detail || !view) return null;
  const amendable = detail.actions.some(({ kind, refused }) => kind === "customs.amended" && refused === null);
  return <OutdatedFiling {...{ detail, view, differences, amendable }} />;
}
