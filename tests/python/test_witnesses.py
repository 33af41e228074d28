"""Checks witness statements against the cases that the three verifiers share."""

import json
import unittest
from pathlib import Path

from sealroad_witnesses import is_valid

CASES = Path(__file__).parent.parent / "fixtures" / "witness-cases.json"


class Witnesses(unittest.TestCase):
    def test_shared_cases(self):
        cases = json.loads(CASES.read_text(encoding="utf-8"))
        self.assertGreater(len(cases), 10)
        for case in cases:
            with self.subTest(case["name"]):
                self.assertEqual(is_valid(case["statement"], case["signature"], case["lot"]), case["is_valid"])
