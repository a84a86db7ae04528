"""The work of administrators on the CIB and on resources. The tables of jobs are in `kinds/admin_*.py`."""
