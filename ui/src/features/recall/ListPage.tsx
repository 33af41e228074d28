// The goods page's tab of recalls.

import { useTranslation } from "react-i18next";
import { PageFrame, PageHead } from "../../components/Blocks";
import { CreateButton } from "../../shared/actions/CreateButton";
import { WhenUnlocked } from "../../shared/session/Unlock";
import { GoodsTabs } from "../goods/supply-chain/Page";
import { AllowAction, RecallList } from "./List";

export function RecallsPage() {
  const { t } = useTranslation();
  return (
    <PageFrame layout="list">
      <PageHead title={t("goods.title")}>
        <WhenUnlocked>
          <CreateButton kind="supply-chain.recalled" />
          <AllowAction />
        </WhenUnlocked>
      </PageHead>
      <GoodsTabs tab="recalls" />
      <RecallList />
    </PageFrame>
  );
}
