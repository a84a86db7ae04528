"""Scenarios that run on lab hosts. lab/README.md shows how to write one."""
