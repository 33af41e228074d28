"""Runs all examples of docs/reference/openapi.json through a client that openapi-python-client generates from it."""

import base64
import json
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from importlib import import_module
from pathlib import Path
from typing import Any, get_type_hints
from unittest.mock import patch

from openapi_description import DESCRIPTION, EXAMPLE_PARTY, PREFIX, ref
from openapi_server import CALLS, DOCUMENT, SCHEMAS, pause, schema_of, serve, three_users, validator

PACKAGE = "sealroad_client"
# Each example by its title, with its call.
EXAMPLES = {
    title: (call, example["value"])
    for call, operation in CALLS.items()
    for title, example in operation["requestBody"]["content"]["application/json"]["examples"].items()
}


@contextmanager
def generated_client(server: three_users.Sealroad) -> Iterator[Any]:
    with tempfile.TemporaryDirectory() as folder, patch.object(sys, "path", [folder, *sys.path]):
        # The hooks only format the code. A warning means that a schema or an operation was left out.
        Path(folder, "config.json").write_text('{"post_hooks": []}', "utf-8")
        options = f"--meta none --fail-on-warning --config config.json --output-path {PACKAGE}".split()
        generator = [sys.executable, "-m", "openapi_python_client", "generate", "--path", str(DESCRIPTION)]
        subprocess.run([*generator, *options], cwd=folder, check=True)
        with import_module(PACKAGE).AuthenticatedClient(
            base_url=f"http://{server.address}",
            token=server.token,
            auth_header_name="x-sealroad-token",
            prefix="",
            httpx_args={"trust_env": False},
        ) as client:
            yield client


def method(call: str) -> Any:
    """The generated function of a call. The generator appends `_` to a name that Python has taken."""
    name = CALLS[call]["operationId"]
    return import_module(f"{PACKAGE}.api.default.{name}{'_' if name == 'list' else ''}").sync_detailed


class GeneratedClient(unittest.TestCase):
    def test_openapi_examples_work_in_their_order(self) -> None:
        self.assertCountEqual(DOCUMENT["x-example-order"], EXAMPLES)
        values: dict[str, str] = {}
        replies: dict[str, Any] = {}
        with (
            serve() as server,
            generated_client(server) as client,
            closing(HTTPConnection(server.address, timeout=300)) as stream,
        ):
            stream.request("GET", f"/events?token={server.token}")
            events = stream.getresponse()
            for title in (title for title in DOCUMENT["x-example-order"] if title != "sign"):
                reply = replies[title] = self.send(client, title, values)
                if hasattr(reply, "review"):
                    review = reply if hasattr(reply, "problems") else reply.review
                    self.assertEqual(review.problems, [], title)
                    values["REVIEW"] = review.review
                    values[SCHEMAS["Hash"]["examples"][0]] = self.send(client, "sign", values).records[-1][0]
            for event in (json.loads(line[5:]) for line in events if line.startswith(b"data:")):
                validator(ref("Event")).validate(event)
                if f"shipment:{values[EXAMPLE_PARTY]}:S-2" in event.get("subjects", []):
                    break
            else:
                self.fail("no event names the shipment")
            self.assertTrue(Path(replies["backup"].path).exists())
        self.assertEqual(replies["import-progress"].report.accepted, 1)
        self.assertEqual(replies["shipment-progress"].status, "arrived")
        self.assertEqual(base64.b64decode(replies["paper"].content)[:5], b"%PDF-")
        self.assertEqual(replies["verify"].report.verdict, "accepted")

    def send(self, client: Any, title: str, values: dict[str, str]) -> Any:
        """Sends an example with its placeholders filled in, and notes the values for later ones."""
        call, example = EXAMPLES[title]
        text = json.dumps(example)
        for placeholder, value in values.items():
            text = text.replace(placeholder, value)
        members = json.loads(text)
        validator(schema_of(CALLS[call]["requestBody"])).validate(members)
        request_type = get_type_hints(method(call))["body"]
        response = method(call)(client=client, body=request_type.from_dict(members))
        self.assertEqual(response.status_code, 200, f"{title}: {response.content.decode()}")
        schema = schema_of(CALLS[call]["responses"]["200"])
        validator(schema).validate(json.loads(response.content))
        reply = response.parsed
        if "properties" in SCHEMAS[schema["$ref"].removeprefix(PREFIX)]:
            self.assertEqual(ref(type(reply).__name__), schema, title)
        match call:
            case "set-up":
                values[EXAMPLE_PARTY] = reply.party
            case "import-preview":
                values["IMPORT"] = reply.import_
            case "export":
                values[example["as"].upper()] = reply.content
            case "import-progress" if reply.state == "running":
                pause(0.1)
                return self.send(client, title, values)
        return reply
