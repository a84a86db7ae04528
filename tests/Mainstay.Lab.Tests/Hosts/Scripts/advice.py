#!/usr/bin/env python3
"""Follows the advice of `mainstay health` on a lab host.

    advice.py follow CODE     runs the command of a finding, exactly as printed
    advice.py way NUMBER      runs a way out of the emergency; the first is 1
    advice.py ended CODE...   fails while one of the findings holds
"""
import json
import subprocess
import sys

verb, *words = sys.argv[1:]
check = subprocess.run(["mainstay", "health", "--output-format", "json"], capture_output=True, text=True, check=False)
report = json.loads(check.stdout)
findings = [finding for finding in report["findings"] if finding["code"] in words]
if verb == "ended":
    sys.exit(f"the findings still hold: {findings}" if findings else 0)

advice = findings[0] if verb == "follow" else report["emergency"]["waysOut"][int(words[0]) - 1]
print(advice["command"], flush=True)
sys.exit(subprocess.run(advice["command"], shell=True, check=False).returncode)
