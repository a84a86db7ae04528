"""The cases of lab/guided.py."""
