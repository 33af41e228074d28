"""Checks notices against the cases that the three verifiers share."""

import json
import unittest
from pathlib import Path

from sealroad_notices import recalled_goods

CASES = Path(__file__).parent.parent / "fixtures" / "notice-cases.json"


class Notices(unittest.TestCase):
    def test_shared_cases(self):
        cases = json.loads(CASES.read_text(encoding="utf-8"))
        self.assertGreater(len(cases), 5)
        for case in cases:
            with self.subTest(case["name"]):
                found = recalled_goods(case["notice"], case["network"], case["goods"], case["keys"])
                self.assertEqual(found, case["recalls"])
