"""What the tests of the HTTP API share: the description, and a real server to hold it against."""

import json
import os
import select
import socket
import sys
from contextlib import AbstractContextManager, closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from jsonschema import Draft202012Validator
from openapi_description import DESCRIPTION, ROOT, Schema

sys.path.append(str(ROOT / "examples"))
import three_users

PROGRAM = str(Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")) / "debug/sealroad")
DOCUMENT = json.loads(DESCRIPTION.read_text("utf-8"))
SCHEMAS = DOCUMENT["components"]["schemas"]
# The operation of each public call.
CALLS = {call: DOCUMENT["paths"][f"/call/{call}"]["post"] for call in SCHEMAS["Call"]["properties"]["call"]["enum"]}


def schema_of(body: dict[str, Any]) -> Schema:
    """The schema of a request body or a response."""
    if "$ref" in body:
        body = DOCUMENT["components"]["responses"][body["$ref"].split("/")[-1]]
    return body["content"]["application/json"]["schema"]


def validator(schema: Schema) -> Draft202012Validator:
    root = {**schema, "components": DOCUMENT["components"]}
    return Draft202012Validator(root, format_checker=Draft202012Validator.FORMAT_CHECKER)


def serve() -> AbstractContextManager[three_users.Sealroad]:
    return three_users.serve(PROGRAM)


def post(server: three_users.Sealroad, path: str, body: Any, headers: dict[str, str] | None = None) -> tuple[int, Any]:
    with closing(HTTPConnection(server.address, timeout=300)) as connection:
        connection.request("POST", path, json.dumps(body), {"x-sealroad-token": server.token, **(headers or {})})
        response = connection.getresponse()
        return response.status, json.load(response)


def pause(seconds: float) -> None:
    """Under `faketime`, which runs the tests on a later day, `time.sleep` fails with EINVAL."""
    # Windows selects only on sockets.
    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        select.select([silent], [], [], seconds)
