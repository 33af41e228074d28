// Shows a review over the shipment's page.

import type { Review } from "../../../api/generated";
import { Paragraph } from "../../../components/Blocks";
import { Dialog } from "../../../shared/inputs/controls";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function ReviewDialog(props: {
  title: string;
  review: Review;
  summary: string;
  /** The shipment to show afterwards. */
  shipment: string;
  onBack(): void;
  onClose(): void;
}) {
  return (
    <Dialog opened onClose={props.onClose} title={props.title} size={820} closeOnClickOutside={false}>
      <ReviewScreen
        review={props.review}
        names={{}}
        kind="logistics.shipment-amended"
        draft={null}
        summary={<Paragraph>{props.summary}</Paragraph>}
        after={["subject", props.shipment]}
        onBack={props.onBack}
        onSigned={props.onClose}
      />
    </Dialog>
  );
}
