"""Inputs by seed: random clusters, and recorded clusters to which something has happened."""

import functools
import pathlib
import random
import re
import xml.etree.ElementTree as ET

from engines import CASES

import fuzz_scheduler  # found by the path that engines has set

OPTIONS = [("fencing-enabled", "false"), ("fencing-enabled", "true"), ("no-quorum-policy", "demote"), ("stop-all-resources", "true")]
META = [("target-role", "Stopped"), ("is-managed", "false"), ("clone-max", "1"), ("requires", "unfencing"), ("provides", "unfencing"),
        ("notify", "true"), ("interleave", "true"), ("globally-unique", "true"), ("globally-unique", "false"), ("allow-migrate", "true"),
        ("migration-threshold", "1"), ("resource-stickiness", "0"), ("clone-node-max", "2")]


def random_cluster(seed: int) -> ET.Element:
    root = fuzz_scheduler.Cib(seed, list(fuzz_scheduler.FEATURES)).text()
    for state in root.iter("node_state"):
        for operation in state.iter("lrm_rsc_op"):
            operation.set("on_node", state.get("uname"))  # as in every real history
    return root


def eventful_cluster(seed: int, having: str = "") -> ET.Element:
    draw = random.Random(seed)
    root = ET.parse(_recorded(having)[seed % len(_recorded(having))]).getroot()
    root.attrib.setdefault("execution-date", "1790000000")
    for number in range(draw.randint(1, 3)):
        _happen(root, draw, f"event{number}")
    return root


def forced_anonymous_cluster(seed: int) -> ET.Element:
    """Clones that are said to be unique, of a class that cannot be."""
    draw = random.Random(seed)
    root = eventful_cluster(seed, "<clone")
    for number, clone in enumerate(root.iter("clone")):
        for key, value in {"globally-unique": "true", "promotable": "false", "clone-max": draw.choice("1258")}.items():
            _put(f"forced{number}-{key}", clone, "meta_attributes", key, value)
        name = draw.choice(list(clone.iter("primitive"))).get("id")
        for element in root.iterfind(".//*[@class]"):
            if element.get("id").split(":")[0] == name:
                element.set("class", "lsb")
                element.attrib.pop("provider", None)
    return root


def unfencing_cluster(seed: int) -> ET.Element:
    """A device that unfences, perhaps changed; nodes that were unfenced, perhaps with other parameters."""
    draw = random.Random(seed)
    root = eventful_cluster(seed, '<primitive[^>]*"stonith"')
    device = root.find(".//primitive[@class='stonith']")
    _put("unfences", device, "meta_attributes", "provides", "unfencing")
    if draw.random() < 0.3:
        _put("disks", device, "instance_attributes", "devices", "/dev/sdz")
    elif draw.random() < 0.3:
        device.set("type", "fence_other")
    for number, attributes in enumerate(root.iter("transient_attributes")):
        if draw.random() < 0.7:
            _put(f"unfenced{number}", attributes, "instance_attributes", "#node-unfenced", "1")
        if draw.random() < 0.2:
            _put(f"digests{number}", attributes, "instance_attributes", "#digests-all", "other")
    return root


def _put(name: str, owner: ET.Element, block: str, key: str, value: str) -> None:
    ET.SubElement(ET.SubElement(owner, block, id=name, score="INFINITY"), "nvpair", id=name + "-pair", name=key, value=value)


@functools.cache
def _recorded(having: str) -> list[pathlib.Path]:
    return sorted(path for path in pathlib.Path(CASES, "scheduler", "xml").iterdir()
                  if 3000 < path.stat().st_size < 100_000 and re.search(having, path.read_text(encoding="utf-8")))


def _happen(root: ET.Element, draw: random.Random, name: str) -> None:
    def any_of(*paths: str) -> ET.Element:
        return draw.choice([found for path in paths for found in root.iterfind(path)] or [ET.Element("none")])

    match draw.randrange(10):
        case 0:
            any_of(".//node_state").attrib.update(in_ccm="false", crmd="offline", join="down", expected="member")
        case 1:
            _put(name, any_of(".//nodes/node"), "instance_attributes", draw.choice(["standby", "standby", "maintenance"]), "true")
        case 2:
            root.set("have-quorum", "0")
        case 3:
            key, value = draw.choice(OPTIONS)
            any_of(f".//crm_config//nvpair[@name='{key}']").set("value", value)
            _put(name, any_of(".//crm_config"), "cluster_property_set", key, value)
        case 4 | 5:
            _put(name, any_of(".//primitive", ".//group", ".//clone"), "meta_attributes", *draw.choice(META))
        case 6:
            _put(name, any_of(".//primitive"), "instance_attributes", "changed", "1")
        case 7:
            any_of(".//lrm_resources").clear()
        case _:
            any_of(".//lrm_rsc_op[@rc-code='0']").set("rc-code", draw.choice("1177569"))


INPUTS = {
    "random": random_cluster,
    "events": eventful_cluster,
    "guests": functools.partial(eventful_cluster, having='remote-node|<bundle|type="remote"'),
    "unfencing": unfencing_cluster,
    "anonymous": forced_anonymous_cluster,
}
