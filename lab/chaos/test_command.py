"""Tests how the command reads the files that a user names."""
import io
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path

import nemesis


class FileTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_a_script_may_begin_with_a_byte_order_mark(self) -> None:
        path = self.folder / "script.txt"
        path.write_text("cluster nodes=n1,n2\r\nrest\r\n", encoding="utf-8-sig")
        self.assertEqual(("n1", "n2"), nemesis.script_file(str(path)).layout.nodes)

    def test_a_sum_counts_each_cluster_once(self) -> None:
        for name, clusters in [("many", 2), ("many/7", 1), ("one", 1)]:
            (self.folder / name).mkdir()
            (self.folder / name / "counts.json").write_text(f'{{"clusters": {clusters}}}')
        with redirect_stdout(io.StringIO()) as output:
            nemesis.add_up([self.folder / name for name in ("many", "many/7", "one", "one")], must_publish=False)
        self.assertIn("clusters: 3\n", output.getvalue())
