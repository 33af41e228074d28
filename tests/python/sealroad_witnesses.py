"""Checks the witness statements in a passport (docs/protocol.md, section 37)."""

import re
from typing import Any

import sealroad_forms as forms
from sealroad_canonical import Refusal, read
from sealroad_curve import verifies

CONTEXT = b"sealroad witness statement 1\n"
MAX_BYTES = 1200
MAX_DEPTH = 4
ACTS = ("made", "inspected", "carried", "released", "received")


def is_hex(value: Any, length: int) -> bool:
    return isinstance(value, str) and re.fullmatch(f"[0-9a-f]{{{2 * length}}}", value) is not None


def is_stop(stop: Any) -> bool:
    return (
        isinstance(stop, dict)
        and isinstance(stop.get("day"), str)
        and all(isinstance(stop.get(name), str | None) for name in ("locode", "what"))
    )


def is_well_formed(statement: Any) -> bool:
    return (
        isinstance(statement, dict)
        and statement.get("act") in ACTS
        and isinstance(statement.get("key"), str)
        and isinstance(statement.get("stops"), list)
        and all(is_stop(stop) for stop in statement["stops"])
        and isinstance(statement.get("website"), str | None)
        and (statement.get("shipment") is None or is_hex(statement["shipment"], 32))
    )


def is_valid(text: str, signature: str, lot: str) -> bool:
    """Whether a statement is signed by its key, and is about this lot or a shipment of the lot's owner."""
    signed = text.encode()
    try:
        statement = read(signed, MAX_DEPTH) if len(signed) <= MAX_BYTES else None
        if statement is None or not is_well_formed(statement) or not is_hex(signature, 64):
            return False
        key = forms.key_bytes(statement["key"])
    except Refusal:
        return False
    named = statement.get("lot")
    is_about_it = statement.get("shipment") is not None if named is None else named == lot
    owner = ":".join(lot.split(":")[1:4])
    return is_about_it and statement.get("brand") == owner and verifies(key, CONTEXT + signed, bytes.fromhex(signature))
