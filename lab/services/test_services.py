"""The decisions of the catalogue's driver. These tests need no lab."""
import json
import unittest

from . import CATALOGUE, judge
from .batch import split
from .files import SAMBA
from .web import HAPROXY, SQUID


def warnings(code: str, text: str = "", severity: str = "warning") -> list[judge.Finding]:
    finding = {"code": code, "severity": severity, "resource": "web-service", "summary": {"text": text}}
    return judge.read_warnings(json.dumps({"findings": [finding]}))


class CatalogueTests(unittest.TestCase):
    def test_each_service_is_in_one_batch_and_has_its_ports_alone(self) -> None:
        batches = split(CATALOGUE)
        self.assertCountEqual({service.name for service in CATALOGUE},
                              [service.name for batch in batches for service in batch])
        for batch in batches:
            ports = [port for service in batch for port in service.ports]
            self.assertCountEqual(set(ports), ports)

    def test_a_file_in_a_state_folder_does_not_name_it(self) -> None:
        plan = "It keeps state in /var/share/. It reads /var/lib/samba/private/passdb.tdb."
        self.assertEqual(["/var/lib/samba"], judge.unnamed_state(SAMBA, plan))

    def test_a_finding_belongs_to_the_service_of_its_resource(self) -> None:
        self.assertTrue(judge.about(warnings("file-differs"), ["web", "web-service"]))
        self.assertFalse(judge.about(warnings("file-differs"), ["mail"]))

    def test_only_a_notice_or_local_data_is_allowed(self) -> None:
        self.assertFalse(judge.objections(HAPROXY, warnings("file-differs", severity="notice")))
        self.assertTrue(judge.objections(HAPROXY, warnings("file-differs", severity="unknown")))
        self.assertTrue(judge.objections(SAMBA, warnings("local-data") + warnings("file-differs")))

    def test_local_data_must_be_reported_for_state_and_only_for_it(self) -> None:
        self.assertFalse(judge.objections(SAMBA, warnings("local-data")))
        self.assertTrue(judge.objections(SAMBA, []))
        self.assertTrue(judge.objections(HAPROXY, warnings("local-data", "/var/lib/haproxy")))
        self.assertFalse(judge.objections(SQUID, warnings("local-data", "/var/spool/squid")))
        self.assertFalse(judge.objections(SQUID, []))
