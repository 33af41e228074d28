// The table of the network pages, which scrolls sideways in a narrow window.

import type { ReactNode } from "react";

export function NetworkTable(props: { children: ReactNode }) {
  return (
    <div className="sr-net-scroll">
      <table className="sr-net-table">{props.children}</table>
    </div>
  );
}
