"""Prints the errors of each `ASPECT.json` in a folder under the Battery Pass schemas of the corpus."""

import json
import os
import sys
from pathlib import Path

from jsonschema import Draft4Validator

if __name__ == "__main__":
    schemas = Path(os.environ["SEALROAD_CORPUS"]) / "battery-pass"
    for file in sorted(Path(sys.argv[1]).glob("*.json")):
        schema = json.loads((schemas / f"{file.stem}-schema.json").read_bytes())
        validator = Draft4Validator(schema, format_checker=Draft4Validator.FORMAT_CHECKER)
        for error in validator.iter_errors(json.loads(file.read_bytes())):
            print(file.name, error.json_path, error.message)
