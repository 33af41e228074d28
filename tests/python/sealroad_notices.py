"""Checks the notices beside a passport's evidence (docs/protocol.md, section 37)."""

from collections.abc import Sequence

import sealroad_forms as forms
from sealroad_canonical import Refusal, read
from sealroad_curve import verifies
from sealroad_verify import signed_bytes

RECALL_KIND = "supply-chain.recalled.1"
RECORD_DEPTH = 16


def recalled_goods(notice: str, network: str, goods: Sequence[str], keys: Sequence[str] | None) -> list[str]:
    """Those of the shown goods that a notice recalls. `keys` is their publication `notice-keys`, if they have one."""
    try:
        record = read(notice.encode(), RECORD_DEPTH)
        forms.record(record)
    except Refusal:
        return []
    party = record["party"]
    signer = forms.signer(record["proof"])
    is_valid = (
        record["kind"] == RECALL_KIND
        and record["network"] == network
        and signer in ([party] if keys is None else keys)
        and verifies(forms.key_bytes(signer), signed_bytes(record), forms.signature_bytes(record["proof"]))
    )
    owned = [one for one in goods if one.partition(":")[2].startswith(f"{party}:")]
    return [one for one in owned if is_valid and one in record["subjects"]]
