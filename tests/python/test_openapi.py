"""Holds docs/reference/openapi.json against its sources, the OpenAPI specification and a real server."""

import io
import json
import os
import select
import socket
import sys
import time
import unittest
from collections.abc import Iterator
from contextlib import closing, redirect_stdout
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from unittest.mock import patch

from jsonschema import Draft202012Validator
from openapi_description import DESCRIPTION, EXAMPLE_PARTY, PREFIX, ROOT, Schema, generate, is_nullable, ref
from openapi_spec_validator import OpenAPIV31SpecValidator

sys.path.append(str(ROOT / "examples"))
import three_users

PROGRAM = str(Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")) / "debug/sealroad")
DOCUMENT = json.loads(DESCRIPTION.read_text("utf-8"))
SCHEMAS = DOCUMENT["components"]["schemas"]
OPERATION = DOCUMENT["paths"]["/call"]["post"]
CALLS = {call: target.removeprefix(PREFIX) for call, target in SCHEMAS["Call"]["discriminator"]["mapping"].items()}
POST = three_users.Sealroad.post


def validator(schema: Schema) -> Draft202012Validator:
    root = {**schema, "components": DOCUMENT["components"]}
    return Draft202012Validator(root, format_checker=Draft202012Validator.FORMAT_CHECKER)


def validated_post(server: three_users.Sealroad, request: dict[str, Any]) -> tuple[int, Any]:
    validator(OPERATION["requestBody"]["content"]["application/json"]["schema"]).validate(request)
    status, reply = POST(server, request)
    validator(OPERATION["responses"][str(status)]["content"]["application/json"]["schema"]).validate(reply)
    if status == 200:
        validator(SCHEMAS[CALLS[request["call"]]]["x-reply"]).validate(reply)
    return status, reply


def probes(schema: Schema, seen: set[str]) -> Iterator[tuple[list[str], Any]]:
    """The least valid value, and then valid and invalid ones that differ from it in one place, with that path."""
    if "$ref" in schema:
        name = schema["$ref"].removeprefix(PREFIX)
        for probe in probes(SCHEMAS[name], seen):
            yield probe
            if name in seen and "properties" in SCHEMAS[name]:
                return
        seen.add(name)
    elif options := schema.get("anyOf", schema.get("oneOf")):
        for option in options:
            if option != ref("OtherPayload"):
                yield from probes(option, seen)
    elif "properties" in schema:
        members = schema["properties"]
        least = {key: next(probes(members[key], seen))[1] for key in schema.get("required", [])}
        yield [], least
        yield ["surplus"], {**least, "surplus": 1}
        for key in (key for key in members if key != "call"):
            yield [key], {other: value for other, value in least.items() if other != key}
            yield from (([key, *path], {**least, key: value}) for path, value in probes(members[key], seen))
    elif "items" in schema:
        yield from ((["0", *path], [value]) for path, value in probes(schema["items"], seen))
    elif "prefixItems" in schema:
        yield [], [next(probes(item, seen))[1] for item in schema["prefixItems"]]
    elif schema.get("type") == "object":
        yield [], {}
        if values := schema.get("additionalProperties"):
            key = next(probes(schema.get("propertyNames", {"type": "string"}), seen))[1]
            yield from (([key, *path], {key: value}) for path, value in probes(values, seen))
    else:
        yield from (([], value) for value in scalars(schema))


def scalars(schema: Schema) -> list[Any]:
    if "const" in schema:
        return [schema["const"]]
    values: list[Any]
    if "integer" in schema["type"]:
        values = [schema.get("minimum", -1), schema.get("maximum", 2**53 - 1)]
    elif "string" in schema["type"]:
        values = schema.get("enum") or schema.get("examples") or ["text"]
    else:
        values = [False] if "boolean" in schema["type"] else []
    return [*values, *([None] if is_nullable(schema) else []), 1.5]


class Description(unittest.TestCase):
    def test_openapi_description_is_current(self) -> None:
        is_current = DESCRIPTION.read_text("utf-8") == generate()
        self.assertTrue(is_current, "run target/python/bin/python3 tests/python/openapi_description.py")

    def test_openapi_description_is_valid(self) -> None:
        OpenAPIV31SpecValidator(DOCUMENT).validate()

    def test_openapi_schemas_accept_what_the_server_reads(self) -> None:
        seen: set[str] = set()
        with three_users.serve(PROGRAM) as server:
            # Otherwise a probe of `set-up` would use the system's keychain.
            server.set_up("Ningbo Lamps", "CN", "exporter")
            for name in CALLS.values():
                schema = validator(ref(name))
                for path, request in probes(ref(name), seen):
                    status, reply = server.post(request)
                    is_malformed = status != 200 and reply["code"] == "bad-call"
                    with self.subTest(request=request, reply=reply):
                        self.assertIn(status, [200, 422])
                        self.assertEqual(schema.is_valid(request), not is_malformed)
                        if is_malformed:
                            # Within a map or a choice of objects, the server may name the whole.
                            field = reply["field"].split(".")
                            self.assertEqual(field, path[: len(field)])
        self.assertLessEqual({"LotMade", "Point", "ShipmentPlanned", "Instalment", "IssueLine"}, seen)


def pause(seconds: float) -> None:
    """Under `faketime`, which runs the tests on a later day, `time.sleep` fails with EINVAL."""
    # Windows selects only on sockets.
    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        select.select([silent], [], [], seconds)


@patch.object(time, "sleep", pause)
@patch.object(three_users.Sealroad, "post", validated_post)
class Examples(unittest.TestCase):
    def test_openapi_describes_the_three_users_example(self) -> None:
        with redirect_stdout(io.StringIO()) as output:
            three_users.main(PROGRAM)
        expected = ["S-1: arrived, Hamburg", "Desk lamp: made by Ningbo Lamps in Ningbo from AL-77"]
        self.assertEqual(output.getvalue().splitlines(), expected)

    def test_openapi_examples_work_in_their_order(self) -> None:
        examples = dict(OPERATION["requestBody"]["content"]["application/json"]["examples"])
        values: dict[str, str] = {}
        replies: dict[str, Any] = {}
        with three_users.serve(PROGRAM) as server, closing(HTTPConnection(server.address, timeout=300)) as stream:
            stream.request("GET", f"/events?token={server.token}")
            events = stream.getresponse()
            sign = examples.pop("sign")["value"]
            for title, example in examples.items():
                reply = replies[title] = self.send(server, example["value"], values)
                if "review" in reply:
                    review = reply if "problems" in reply else reply["review"]
                    self.assertEqual(review["problems"], [], title)
                    values["REVIEW"] = review["review"]
                    values[SCHEMAS["Hash"]["examples"][0]] = self.send(server, sign, values)["records"][-1][0]
            for event in (json.loads(line[5:]) for line in events if line.startswith(b"data:")):
                validator(ref("Event")).validate(event)
                if f"shipment:{values[EXAMPLE_PARTY]}:S-2" in event.get("subjects", []):
                    break
            else:
                self.fail("no event names the shipment")
        self.assertEqual(replies["import-progress"]["report"]["accepted"], 1)
        self.assertEqual(replies["shipment-progress"]["status"], "arrived")
        self.assertEqual(replies["verify"]["report"]["verdict"], "accepted")

    def send(self, server: three_users.Sealroad, example: dict[str, Any], values: dict[str, str]) -> Any:
        """Sends an example with its placeholders filled in, and notes the values for later ones."""
        text = json.dumps(example)
        for placeholder, value in values.items():
            text = text.replace(placeholder, value)
        reply = server.call(example["call"], json.loads(text))
        match example["call"]:
            case "set-up":
                values[EXAMPLE_PARTY] = reply["party"]
            case "import-preview":
                values["IMPORT"] = reply["import"]
            case "export":
                values[example["as"].upper()] = reply["content"]
            case "import-progress" if reply["state"] == "running":
                time.sleep(0.1)
                return self.send(server, example, values)
        return reply
