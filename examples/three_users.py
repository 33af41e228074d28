"""An exporter records where goods come from, a logistics clerk updates their tracking, and a buyer verifies them.

    python3 examples/three_users.py [PATH-OF-SEALROAD]

Each firm gets its own `sealroad serve` on a temporary folder. docs/reference/openapi.json describes the calls.
"""

import base64
import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from typing import Any


@dataclass
class Sealroad:
    address: str
    token: str

    def post(self, request: dict[str, Any]) -> tuple[int, Any]:
        with closing(HTTPConnection(self.address, timeout=300)) as connection:
            headers = {"x-sealroad-token": self.token, "content-type": "application/json"}
            connection.request("POST", "/call", json.dumps(request), headers)
            response = connection.getresponse()
            return response.status, json.load(response)

    def call(self, name: str, members: dict[str, Any]) -> Any:
        status, reply = self.post({"call": name, **members})
        if status != 200:
            raise RuntimeError(f"{name} failed: {reply}")
        return reply

    def sign(self, review: dict[str, Any]) -> None:
        """Nothing is written until a review is signed."""
        if review["problems"]:
            raise RuntimeError(f"cannot sign: {review['problems']}")
        self.call("sign", {"review": review["review"]})

    def set_up(self, name: str, country: str, role: str) -> str:
        profile = {"name": {"en": name}, "country": country, "roles": [role], "identifiers": []}
        return self.call("set-up", {"profile": profile, "passphrase": "only to try it out"})["party"]


@contextmanager
def serve(program: str) -> Iterator[Sealroad]:
    with tempfile.TemporaryDirectory() as data:
        command = [program, "serve", "--data", data]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
            try:
                assert server.stdout
                ready = json.loads(server.stdout.readline())
                yield Sealroad(ready["url"].removeprefix("http://"), ready["token"])
            finally:
                server.terminate()


def record_origin(exporter: Sealroad, us: str) -> str:
    """Makes 500 lamps from a supplier's aluminium, and returns the lot's subject."""
    product = {"number": "LAMP-1", "name": {"en": "Desk lamp"}, "unit": "H87"}
    exporter.sign(exporter.call("review", {"payloads": [{"kind": "supply-chain.product-defined.1", "body": product}]}))
    lot = {
        "number": "L-1",
        "product": f"product:{us}:LAMP-1",
        "quantity": {"value": 500, "scale": 0, "unit": "H87"},
        "origin": "CN",
        "place": {"name": "Ningbo", "country": "CN"},
        "at": {"time": "2026-03-02T01:00:00.000Z", "zone": "+08:00"},
    }
    aluminium = {
        "material": "Aluminium",
        "number": "AL-77",
        "supplier": "Foshan Metals",
        "origin": "CN",
        "quantity": {"value": 1205, "scale": 1, "unit": "KGM"},
    }
    exporter.sign(exporter.call("review-lot", {"lot": lot, "materials": [aluminium], "attached": []}))
    return f"lot:{us}:L-1"


def import_sheet(firm: Sealroad, kind: str, csv: str) -> None:
    file = base64.b64encode(csv.encode()).decode()
    started = {"import": firm.call("import-preview", {"name": f"{kind}.csv", "file": file, "as": kind})["import"]}
    progress = firm.call("import-start", {**started, "mended": []})
    while progress["state"] == "running":
        time.sleep(0.1)
        progress = firm.call("import-progress", started)
    report = progress["report"]
    if progress["state"] != "done" or report["accepted"] != report["rows"]:
        raise RuntimeError(f"not all rows were imported: {progress['error'] or report['refused']}")


def update_tracking(clerk: Sealroad, us: str) -> None:
    """Imports a job and its carrier's status sheet, then enters one status by hand."""
    job = "Number,Shipper,Consignee,From,To,Mode\nS-1,Ningbo Lamps,Hansa Licht,CNNGB,DEHAM,sea\n"
    import_sheet(clerk, "shipments", job)
    import_sheet(clerk, "events", "Shipment,Event,Station,Time\nS-1,Departed,CNNGB,2026-03-10 18:00\n")
    shipment = {"shipment": f"shipment:{us}:S-1"}
    arrival = {"kind": "arrived", "place": "DEHAM", "time": "2026-04-14T07:30:00+02:00", "containers": []}
    clerk.sign(clerk.call("review-status", {**shipment, "entry": arrival}))
    progress = clerk.call("shipment-progress", shipment)
    print(f"S-1: {progress['status']}, {progress['place']['name']}")


def verify_provenance(buyer: Sealroad, evidence: str, anchor: str) -> None:
    """The anchor identifies the exporter's ledger, so get it once by a way that you trust."""
    verdict = buyer.call("verify", {"file": evidence, "anchor": anchor})
    if verdict["report"]["verdict"] != "accepted":
        raise RuntimeError(f"the evidence proves nothing: {verdict['report']}")
    making = verdict["timeline"][0]["payload"]["body"]
    materials = ", ".join(used["lot"].split(":")[-1] for used in making["inputs"])
    print(f"{verdict['name']['en']}: made by {verdict['maker']['en']} in {making['place']['name']} from {materials}")


def main(program: str = "sealroad") -> None:
    with serve(program) as exporter, serve(program) as buyer:
        us = exporter.set_up("Ningbo Lamps", "CN", "exporter")
        buyer.set_up("Hansa Licht", "DE", "buyer")
        lot = record_origin(exporter, us)
        update_tracking(exporter, us)
        evidence = exporter.call("export", {"subject": lot, "as": "evidence", "for": "full"})["content"]
        verify_provenance(buyer, evidence, exporter.call("export", {"as": "anchor"})["content"])


if __name__ == "__main__":
    main(*sys.argv[1:])
