"""What the surveys of Ansible and Puppet share: their installation, and questions about a web shop on either stack."""
import platform
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from xml.etree import ElementTree

from labkit import ROOT, Lab, expect, expect_text, status
from labkit.hosts import SWITCH
from services.packages import PackageCache

ADDRESS = "10.77.0.100"

Step = Callable[[Lab], None]


def install(lab: Lab, hosts: Sequence[str], packages: Sequence[str]) -> None:
    # The surveys may run side by side, so each has a cache of its own.
    release = platform.freedesktop_os_release()["VERSION_CODENAME"]
    cache = PackageCache(ROOT / "artifacts" / "automation" / f"{release}-{packages[0]}")
    cache.download(packages)
    lab.run_on(hosts, cache.installation(packages))
    print(lab.run(hosts[0], f"dpkg-query --show {' '.join(packages)}"), end="", flush=True)


def play(lab: Lab, steps: Sequence[Step]) -> None:
    for step in steps:
        step(lab)
        print("ok", step.__name__.replace("_", " "), flush=True)


def configuration(lab: Lab) -> str:
    return lab.run("n1", "cibadmin --query --scope configuration")


def expect_configured(lab: Lab, *paths: str) -> None:
    """Each XPath must find an element, at any depth of the configuration."""
    text = configuration(lab)
    root = ElementTree.fromstring(text)
    for path in paths:
        expect(root.find(f".//{path}") is not None, f"{path} is missing in:\n{text}")


def expect_removed(lab: Lab, *paths: str) -> None:
    text = configuration(lab)
    root = ElementTree.fromstring(text)
    for path in paths:
        expect(root.find(f".//{path}") is None, f"{path} is still in:\n{text}")


def setting(name: str, value: object) -> str:
    """Returns the XPath of a property, a parameter or a meta attribute."""
    return f"nvpair[@name='{name}'][@value='{value}']"


def roles(lab: Lab, resource: str) -> list[tuple[str, str]]:
    """Returns the node and the role of each active instance of a primitive."""
    root = ElementTree.fromstring(lab.run("n1", "crm_mon --output-as=xml"))
    instances = root.iterfind(f"resources//resource[@id='{resource}']")
    return sorted((node.attrib["name"], instance.attrib["role"]) for instance in instances for node in instance)


def expect_instances(lab: Lab, resource: str, count: int) -> None:
    found = roles(lab, resource)
    expect(len(found) == count, f"{resource} should have {count} active instances, but has {found}")


def web_processes(lab: Lab) -> dict[str, int]:
    """Returns the main process of nginx on each host that has one, whatever the cluster says."""
    printed = lab.run_on(lab.hosts, "systemctl show --property=MainPID --value nginx")
    return {host: int(process) for host, process in zip(lab.hosts, printed, strict=True) if int(process)}


def expect_shop_on(lab: Lab, host: str, address: str = ADDRESS) -> None:
    holders = status.holders_of(lab, address)
    expect(holders == [host], f"{address} should be on {host}, but is on {holders}")
    servers = list(web_processes(lab))
    expect(servers == [host], f"nginx should run on {host}, but runs on {servers}")
    expect_text("nginx", lab.run(SWITCH, f"curl --silent --show-error --fail --max-time 10 http://{address}/"))


def expect_no_shop(lab: Lab) -> None:
    expect(not status.holders_of(lab, ADDRESS), f"a host still has {ADDRESS}")
    expect(not web_processes(lab), "nginx still runs")


@contextmanager
def undisturbed_shop(lab: Lab) -> Iterator[None]:
    """The web server must keep its process through the block, and answer afterwards."""
    before = web_processes(lab)
    expect(len(before) == 1, f"nginx should run once, but has the processes {before}")
    yield
    after = web_processes(lab)
    expect(after == before, f"nginx had the process {before}, and now has {after}")
    expect_shop_on(lab, *before)


@contextmanager
def unchanged_cluster(lab: Lab) -> Iterator[None]:
    """The block must neither change the configuration nor restart the web server."""
    before = configuration(lab)
    processes = web_processes(lab)
    yield
    after = configuration(lab)
    expect(after == before, f"the configuration has changed from\n{before}\nto\n{after}")
    expect(web_processes(lab) == processes, f"nginx no longer has the process {processes}")
