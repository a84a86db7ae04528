"""What the events share that change hosts or the ring. The events themselves are in `kinds/cluster_*.py`."""
