"""Captures an event and queries it with the package openepcis-client, and prints what that saw."""

import json
import os

from openepcis_client.core.client import Client
from openepcis_client.core.config import ClientConfig
from openepcis_client.events.service import Capture, Query

EPC = "https://id.gs1.org/01/04012345111118/21/1"


class FixedToken:
    """The token of a running server."""

    def bearer(self) -> str:
        return os.environ["EPCIS_TOKEN"]

    def invalidate(self) -> None:
        pass


def main() -> None:
    client = Client(ClientConfig(os.environ["EPCIS_URL"]), FixedToken())
    capture, query = Capture(client), Query(client)
    event = {
        "type": "ObjectEvent",
        "eventTime": "2026-01-05T20:00:00+08:00",
        "eventTimeZoneOffset": "+08:00",
        "action": "OBSERVE",
        "bizStep": "shipping",
        "epcList": [EPC],
    }
    document = {
        "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"],
        "type": "EPCISDocument",
        "schemaVersion": "2.0",
        "creationDate": "2026-01-06T00:00:00Z",
        "epcisBody": {"eventList": [event]},
    }
    report = {
        "problems": capture.check() + query.check(),
        "success": capture.outcome(capture.submit(document)).success,
        "events": len(list(query.since("2020-01-01T00:00:00+08:00"))),
        "steps": [found["bizStep"] for found in query.for_epc(EPC)],
    }
    print(json.dumps(report))


if __name__ == "__main__":
    main()
