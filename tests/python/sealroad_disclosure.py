"""Evidence for an audience, form 3: its form and its own checks, written from section 25 of docs/protocol.md."""

from collections.abc import Callable
from typing import Any

import sealroad_forms as forms
from sealroad_canonical import read, write
from sealroad_curve import verifies
from sealroad_forms import need
from sealroad_trees import digest

Json = dict[str, Any]
Check = Callable[[], None]

_FILE = ("attestation", "blocks", "commit", "form", "genesis", "head", "openings", "records", "sets", "statement")
_STATEMENT = ("about", "audience", "changed", "facts", "form", "mandates", "records")


def is_form_3(data: bytes) -> bool:
    """Whether the bytes are to be checked as form 3 (section 12)."""
    return data.startswith(b'{"attestation":')


def _check_audience(value: Any) -> None:
    if forms.text(value).startswith("partner:"):
        forms.subject(value)
    elif value != "public":
        forms.key(value)


def _check_statement(value: Any) -> None:
    forms.exactly(value, _STATEMENT)
    need(value["form"] == "sealroad-statement.1", "another form of statement")
    forms.subject(value["about"])
    _check_audience(value["audience"])
    forms.integer(value["changed"], 1)
    need(type(value["facts"]) is dict, "facts that are not an object")
    for one in forms.array(value["mandates"]):
        forms.exactly(one, ("keys", "party"))
        forms.array(one["keys"])
        forms.key(one["party"])
    forms.ascending(one["party"] for one in value["mandates"])
    forms.path(value["records"])
    forms.ascending(value["records"])


def _check_attestation(value: Any) -> None:
    forms.exactly(value, ("block", "signatures"))
    # The two members have the form that they have in a commit certificate.
    forms.certificate(value | {"height": 1, "round": 0})


def parse(data: bytes) -> Json:
    """Check 1. The file is returned with `about` and empty `subjects`, as the shared checks expect them."""
    file = forms.exactly(read(data, 24), _FILE)
    need(file["form"] == "sealroad-evidence.3", "another form of evidence")
    _check_statement(file["statement"])
    _check_attestation(file["attestation"])
    shared = {name: file[name] for name in ("blocks", "commit", "genesis", "head", "openings", "records")}
    shared |= {"about": file["statement"]["about"], "form": "sealroad-evidence.1", "subjects": []}
    if forms.array(file["sets"]):
        shared |= {"form": "sealroad-evidence.2", "sets": file["sets"]}
    return file | forms.members(shared)


class Disclosure:
    """The checks of form 3, on top of those that `shared`, an `Evidence` of the same file, provides."""

    def __init__(self, shared: Any, mandated: Callable[[Any, Json, Json], bool]) -> None:
        self.shared, self.mandated = shared, mandated
        self.head: Json = shared.head
        self.statement: Json = shared.file["statement"]
        self.signatures: list[Json] = shared.file["attestation"]["signatures"]
        self.validators: dict[str, Json] = {one["key"]: one for one in shared.validators_of(self.head["height"])}

    def mandate(self) -> None:
        keys = {one["party"]: one["keys"] for one in self.statement["mandates"]}
        for one in self.shared.records:
            record, header = one["record"], self.shared.headers.get(one["height"])
            need(header is not None, "a record whose header is not in the file")
            need(self.mandated(keys.get(record["party"]), record, header), "a key without a mandate")

    def attestation(self) -> None:
        block = digest(write(self.head)).hex()
        need(self.shared.file["attestation"]["block"] == block, "an attestation at another block")
        signed = {"block": block, "domain": "sealroad-attestation.1", "network": self.head["network"]}
        message = write(signed | {"statement": digest(write(self.statement)).hex()})
        for one in self.signatures:
            need(one["key"] in self.validators, "a signer that is not a validator")
            holds = verifies(forms.key_bytes(one["key"]), message, bytes.fromhex(one["signature"]))
            need(holds, "a signature on another statement")
        weight = sum(self.validators[one["key"]]["weight"] for one in self.signatures)
        need(3 * weight > 2 * sum(one["weight"] for one in self.validators.values()), "too little weight")

    def completeness(self) -> None:
        need(sorted(self.shared.ids) == self.statement["records"], "other records than those listed")
        heights = {one["height"] for one in self.shared.records}
        blocks = self.shared.file["blocks"]
        need(all(one["header"]["height"] in heights for one in blocks), "a block without a record")

    def freshness(self) -> None:
        self.shared.freshness()
        need(self.statement["changed"] <= self.head["height"], "a statement later than the head")

    def checks(self) -> tuple[Check, ...]:
        """The checks after the first, in the order of section 25."""
        shared = self.shared
        proofs = (shared.signature, self.mandate, shared.inclusion, shared.history, shared.quorum, shared.network)
        return proofs + (self.attestation, self.completeness, self.freshness, shared.openings)

    def not_proved(self, verdict: str) -> list[str]:
        """The codes of section 10, followed by those of section 25."""
        attesters = {self.validators[one["key"]]["party"] for one in self.signatures}
        codes = self.shared.not_proved(verdict) + ["details-withheld"]
        return codes + ["attested-by-one"] if len(attesters) == 1 else codes
