"""Checks the vectors of evidence for an audience."""

import json
import unittest
from typing import Any

import sealroad_forms as forms
import sealroad_verify as sealroad
from sealroad_canonical import VECTORS, write


def _changed(good: bytes, members: dict[str, Any]) -> bytes:
    file = json.loads(good) | members
    return write({name: value for name, value in file.items() if value is not None})


class AudienceVectors(unittest.TestCase):
    def test_every_case_has_its_report(self) -> None:
        vectors = json.loads((VECTORS / "evidence-audience.json").read_bytes())
        good = (VECTORS / vectors["good"]).read_bytes()
        self.assertGreater(len(vectors["cases"]), 20)
        for case in vectors["cases"]:
            with self.subTest(case["name"]):
                anchor = case["anchor"] and forms.anchor((VECTORS / case["anchor"]).read_bytes())
                report = sealroad.verify(_changed(good, case["members"]), anchor, case["not_before"])
                for member in ("verdict", "first_failed", "not_proved"):
                    self.assertEqual(report[member], case[member])
