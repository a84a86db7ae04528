"""The scenarios of lab/databases.py."""
