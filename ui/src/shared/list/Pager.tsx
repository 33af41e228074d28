// Turns the pages of a list of which the core sends one at a time.

import { Group, Pagination } from "@mantine/core";
import { Soft } from "../../components/Blocks";
import { useLocale } from "../format/format";

export function Pager(props: { offset: number; size: number; total: number; onTurn(offset: number): void }) {
  const { offset, size, total, onTurn } = props;
  const { t, f } = useLocale();
  if (total <= size) return null;
  const pages = Math.ceil(total / size);
  // The list may have shrunk.
  const page = Math.min(Math.floor(offset / size) + 1, pages);
  const first = (page - 1) * size + 1;
  const last = Math.min(total, page * size);
  return (
    <Group gap="xs" my="xs">
      <Pagination
        size="sm"
        total={pages}
        value={page}
        withControls={false}
        onChange={(next) => onTurn((next - 1) * size)}
      />
      <Soft>{t("ledger.range", { first: f.number(first), last: f.number(last), total: f.number(total) })}</Soft>
    </Group>
  );
}
