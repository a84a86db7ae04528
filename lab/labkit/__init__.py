"""The driver of the lab, for tests, benchmarks and scenarios. lab/README.md shows how to use it."""
from .checks import LabError, expect, expect_text, poll, wait_for
from .hosts import ROOT, Event, Hardware, Lab, Result

__all__ = ["ROOT", "Event", "Hardware", "Lab", "LabError", "Result", "expect", "expect_text", "poll", "wait_for"]
