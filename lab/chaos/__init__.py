"""The parts of nemesis.py."""
