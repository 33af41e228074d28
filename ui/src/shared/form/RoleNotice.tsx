// Tells a colleague that their role does not cover a form, before they fill it in. The review decides.

import { useTranslation } from "react-i18next";
import { useCall } from "../../api/hooks";
import { Banner } from "../../components/Blocks";
import { useSession } from "../session/session";

/** The systems in which roles differ. */
const DIVIDED_SYSTEMS = ["contracts", "credit", "customs", "logistics", "marketplace"];
/** Forms for payments, prices and terms, which are no kind of record. A role that invoices covers them. */
const MONEY_FORMS = ["billing", "sales"];

function covers(patterns: string[], form: string): boolean {
  const [system = ""] = form.split(".");
  if (MONEY_FORMS.includes(system)) return covers(patterns, "marketplace.invoiced");
  if (!DIVIDED_SYSTEMS.includes(system)) return true;
  return ["*", `${system}.*`, form].some((pattern) => patterns.includes(pattern));
}

function ColleagueNotice({ form }: { form: string }) {
  const { t } = useTranslation();
  const page = useCall({ call: "keys" }).data;
  const own = page?.keys.find((line) => line.key === page.ours?.key && !line.revoked);
  if (!own?.role || covers(own.kinds, form)) return null;
  const role = t(`colleagues.roles.${own.role}`);
  return (
    <Banner tone="late" title={t("colleagues.not-covered", { role })} id="role-notice">
      {t("colleagues.not-covered-how")}
    </Banner>
  );
}

export function RoleNotice({ form }: { form: string }) {
  return useSession().key_standing === "granted" ? <ColleagueNotice form={form} /> : null;
}
