"""The real spreadsheet of 500 rows, counted here from its text alone and held against what `sealroad import` says of each cell."""

import csv
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHEET = "shipments/scms-first-500.csv"
NUMBER = re.compile(r"[0-9]+(\.[0-9]+)?")
NOT_CAPTURED = "Date Not Captured"


def cells():
    """The sheet's rows, each a dictionary by header, with the number the row has on the screen."""
    corpus = os.environ["SEALROAD_CORPUS"]
    with open(Path(corpus) / SHEET, encoding="utf-8", newline="") as file:
        return list(enumerate(csv.DictReader(file), start=2))


def no_number(rows, header):
    return {(row, cells[header]) for row, cells in rows if cells[header] and not NUMBER.fullmatch(cells[header].strip())}


def not_captured(rows):
    return sorted((row, text) for row, cells in rows for text in cells.values() if text == NOT_CAPTURED)


def imported():
    """What the program says of the same file."""
    program = Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")) / "debug/sealroad"
    if not program.exists():
        raise AssertionError(f"{program} is missing: cargo build -p sealroad")
    sheet = Path(os.environ["SEALROAD_CORPUS"]) / SHEET
    with tempfile.TemporaryDirectory() as data:
        passphrase = Path(data) / "passphrase.txt"
        passphrase.write_text("only to try it out", encoding="utf-8")
        sealroad = [program, "--lang", "en", "--data", Path(data) / "firm", "--passphrase-file", passphrase]
        subprocess.run([*sealroad, "set-up", "--name", "Agency", "--country", "US"], capture_output=True, check=True)
        words = [*sealroad, "import", sheet, "--as", "shipments", "--dry-run", "--json"]
        asked = json.loads(subprocess.run(words, capture_output=True, text=True, check=False).stdout)
        unread = next(one["id"] for one in asked["questions"] if one["topic"] == "other-columns")
        answers = ["--answer", f"{unread}=ignore", "--mode", "air"]
        ended = subprocess.run([*words, *answers], capture_output=True, text=True, check=False)
    if ended.returncode != 0:
        raise AssertionError(f"sealroad import ended with {ended.returncode}: {ended.stderr}")
    return json.loads(ended.stdout)


@unittest.skipUnless(os.environ.get("SEALROAD_CORPUS"), "needs SEALROAD_CORPUS")
class Spreadsheet(unittest.TestCase):
    def test_the_figures_of_the_sheet(self):
        rows = cells()
        weights, freights = no_number(rows, "Weight (Kilograms)"), no_number(rows, "Freight Cost (USD)")
        self.assertEqual((len(rows), len(weights), len(freights), len(not_captured(rows))), (500, 215, 226, 130))
        print(f"{len(weights)} weights that are no number")
        print(f"{len(freights)} freights that are no number")
        print(f"{len(not_captured(rows))} times {NOT_CAPTURED}")

    def test_the_import_doubts_the_same_cells(self):
        rows = cells()
        report = imported()
        self.assertEqual((report["rows"], report["accepted"], report["refused"]), (500, 500, []))

        def doubted(field, code="import.not-a-number"):
            found = [one for one in report["doubtful"] if (one["field"], one["code"]) == (field, code)]
            return {(one["row"], one["value"]) for one in found}

        self.assertEqual(doubted("weight"), no_number(rows, "Weight (Kilograms)"))
        self.assertEqual(doubted("freight"), no_number(rows, "Freight Cost (USD)"))
        told = [(one["row"], one["value"]) for one in report["doubtful"] if one["value"] == NOT_CAPTURED]
        self.assertEqual(sorted(told), not_captured(rows))
        ids = {row: cells["ID"] for row, cells in rows}
        self.assertEqual([one for one in report["doubtful"] if ids[one["row"]] != one["id"]], [])


if __name__ == "__main__":
    unittest.main()
