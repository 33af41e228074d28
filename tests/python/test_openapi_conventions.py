"""Tests what docs/reference/http-api.md says of all calls: times, errors' messages and questions."""

import unittest
from contextlib import ExitStack
from typing import Any

from openapi_server import post, serve

NINGBO = {"name": "Ningbo", "country": "CN", "locode": "CNNGB"}
HAMBURG = {"name": "Hamburg", "country": "DE", "locode": "DEHAM"}
TEN = {"value": 10, "scale": 0, "unit": "H87"}


class Conventions(unittest.TestCase):
    def setUp(self) -> None:
        stack = ExitStack()
        self.addCleanup(stack.close)
        self.server = stack.enter_context(serve())
        self.us = self.server.set_up("Ningbo Lamps", "CN", "exporter")
        self.lamp = f"product:{self.us}:LAMP-1"
        self.customer = {"partner": f"partner:{self.us}:C-1"}
        product = {"number": "LAMP-1", "name": {"en": "Desk lamp"}, "unit": "H87"}
        profile = {"name": {"en": "Hansa Licht"}, "country": "DE", "roles": ["buyer"], "identifiers": []}
        payloads = [
            {"kind": "supply-chain.product-defined.1", "body": product},
            {"kind": "parties.partner-named.1", "body": {"number": "C-1", "profile": profile}},
        ]
        self.server.sign(self.server.call("review", {"payloads": payloads}))

    def shipment(self, number: str, due: str) -> dict[str, Any]:
        legs = [{"from": NINGBO, "to": HAMBURG, "mode": "air"}]
        body = {"number": number, "consignor": {"party": self.us}, "consignee": self.customer, "legs": legs, "due": due}
        return {"kind": "logistics.shipment-planned.1", "body": body}

    def test_openapi_times_are_normalised_but_texts_stay(self) -> None:
        times = {
            "2026-03-02T01:00:00.000Z": "2026-03-02T01:00:00.000Z",
            "2026-03-02T01:00:00Z": "2026-03-02T01:00:00.000Z",
            "2026-03-02T01:00:00+08:00": "2026-03-01T17:00:00.000Z",
            "2026-03-02T23:30:00.123999-05:30": "2026-03-03T05:00:00.123Z",
            "2026-03-02t01:00:00.5z": "2026-03-02T01:00:00.500Z",
        }
        # Each shipment's number is the text of its time.
        review = self.server.call("review", {"payloads": [self.shipment(time, time) for time in times]})
        self.server.sign(review)
        bodies = [record["payload"]["body"] for record in review["records"]]
        self.assertEqual({body["number"]: body["due"] for body in bodies}, times)

    def test_openapi_time_without_an_offset_is_refused_by_its_member(self) -> None:
        for wrong in ["2026-03-02T01:00:00", "2026-03-02", "2026-02-30T01:00:00Z", "1999-03-02T01:00:00Z"]:
            payloads = [self.shipment("S-1", "2026-03-02T01:00:00Z"), self.shipment("S-2", wrong)]
            _, error = self.server.post({"call": "review", "payloads": payloads})
            self.assertEqual((error["code"], error["field"]), ("bad-call", "payloads.1.body.due"), wrong)

    def test_openapi_error_has_its_message_in_the_accepted_language_or_the_firms(self) -> None:
        def message(accepted: str | None) -> str:
            headers = {"accept-language": accepted} if accepted else {}
            status, error = post(self.server, "/call", {"call": "records", "surplus": 1}, headers)
            self.assertEqual((status, error["code"]), (422, "bad-call"))
            self.assertIn("surplus", error["message"])
            return error["message"][:4]

        self.server.call("change-settings", {"settings": {"language": "zh", "scheme": "system", "sounds": True}})
        expected = {
            None: "请求无效",
            "fr, *": "请求无效",
            "de;q=0": "请求无效",
            "en-GB": "Inva",
            "fr-CH, en;q=0.5, DE-at;q=0.8": "Ungü",
        }
        self.assertEqual({accepted: message(accepted) for accepted in expected}, expected)
        status, error = post(self.server, "/call/session", {}, {"x-sealroad-token": "", "accept-language": "en"})
        self.assertEqual((status, error["message"]), (401, "The token is wrong or missing."))

    def test_openapi_problem_of_a_review_has_its_message(self) -> None:
        again = {"number": "LAMP-1", "name": {"en": "Floor lamp"}, "unit": "H87"}
        request = {"call": "review", "payloads": [{"kind": "supply-chain.product-defined.1", "body": again}]}
        _, review = post(self.server, "/call", request, {"accept-language": "de"})
        self.assertIn("schon vergeben", review["problems"][0]["message"])

    def test_openapi_question_names_the_member_that_answers_it(self) -> None:
        delivery = {"incoterm": "DAP", "place": NINGBO, "by": "2026-03-20T12:00:00.000Z"}
        terms = {"ordered": "2026-03-04T12:00:00.000Z"}
        order = {"purpose": "purchase", "number": "PO-1", "party": self.customer, "delivery": delivery, "terms": terms}
        ordered = [{"product": {"known": self.lamp}, "quantity": TEN}]
        self.server.sign(self.server.call("order-review", {"input": {**order, "lines": ordered}}))
        lines = [{"product": self.lamp, "received": TEN}]
        receipt = {"order": f"order:{self.us}:PO-1", "day": "2026-03-06", "mode": "rail", "lines": lines}
        _, question = self.server.post({"call": "review-goods-receipt", "input": receipt})
        self.assertEqual((question.get("field"), question.get("answer_with")), ("origin", "input.origin"))
        self.assertIn("`input.origin`", question["message"])
        self.server.sign(self.server.call("review-goods-receipt", {"input": {**receipt, "origin": "DE"}}))

    def test_openapi_path_and_member_cannot_name_two_calls(self) -> None:
        status, error = post(self.server, "/call/session", {"call": "home"})
        self.assertEqual((status, error["code"], error["field"]), (422, "bad-call", "call"))
