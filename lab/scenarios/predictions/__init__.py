"""Compares predictions with what a cluster in the lab really does. lab/predictions.py runs it."""
