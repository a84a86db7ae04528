"""The parts of db_race.py."""
