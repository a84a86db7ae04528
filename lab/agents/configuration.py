"""The sections of the CIB, which are the same for both stacks."""
from xml.etree.ElementTree import Element, SubElement

from catalog import SUBJECTS, Shape, Subject

MONITOR_SECONDS = 30
TIMEOUT = "180s"


def add_pairs(parent: Element, kind: str, name: str, pairs: dict[str, str]) -> None:
    if pairs:
        block = SubElement(parent, kind, id=name)
        for key, value in pairs.items():
            SubElement(block, "nvpair", id=f"{name}-{key}", name=key, value=value)


def properties() -> Element:
    section = Element("crm_config")
    # All hosts share the machine's load average. Pacemaker would run one action at a time because of it.
    # Mainstay has no limit by default, and dozens of agents at once can starve its manager on a busy machine.
    add_pairs(section, "cluster_property_set", "cib-bootstrap-options",
              {"load-threshold": "10000%", "node-action-limit": "8", "stonith-timeout": TIMEOUT})
    return section


def primitive(subject: Subject, parameters: dict[str, str]) -> Element:
    name = subject.resource
    standard, *provider, agent = subject.agent.split(":")
    element = Element("primitive", {"id": name, "class": standard, "type": agent})
    if provider:
        element.set("provider", provider[0])
    add_pairs(element, "instance_attributes", f"{name}-parameters", parameters)
    operations = SubElement(element, "operations")
    monitor = SubElement(operations, "op", id=f"{name}-monitor", name="monitor", interval=f"{MONITOR_SECONDS}s")
    add_pairs(monitor, "instance_attributes", f"{name}-monitor-parameters", subject.monitor_parameters)
    SubElement(operations, "op", id=f"{name}-start", name="start", interval="0", timeout="200s")
    if subject.shape is Shape.PROMOTABLE:
        SubElement(operations, "op", id=f"{name}-promoted", name="monitor", interval=f"{MONITOR_SECONDS - 1}s",
                   role="Promoted")
    return element


def resource(subject: Subject, parameters: dict[str, str]) -> Element:
    element = primitive(subject, parameters)
    meta = dict(subject.meta)
    if subject.shape is Shape.PROMOTABLE:
        meta["promotable"] = "true"
    if subject.shape is not Shape.PRIMITIVE:
        clone = Element("clone", id=f"{subject.resource}-clone")
        clone.append(element)
        element = clone
    add_pairs(element, "meta_attributes", f"{subject.resource}-meta", meta)
    return element


def resources(parameters: dict[str, dict[str, str]]) -> Element:
    section = Element("resources")
    section.extend(resource(subject, parameters[subject.agent]) for subject in SUBJECTS)
    return section


def constraints(banned: str) -> Element:
    """Bans a node. The clones that can be promoted may run there, but only unpromoted."""
    section = Element("constraints")
    for subject in SUBJECTS:
        name = subject.resource if subject.shape is Shape.PRIMITIVE else f"{subject.resource}-clone"
        ban = SubElement(section, "rsc_location", id=f"{name}-ban", rsc=name, node=banned, score="-INFINITY")
        if subject.shape is Shape.PROMOTABLE:
            ban.set("role", "Promoted")
    return section


def topology(devices: list[Subject]) -> Element:
    section = Element("fencing-topology")
    SubElement(section, "fencing-level", id="level", target="n1", index="1",
               devices=",".join(device.resource for device in devices))
    return section


def operation_defaults() -> Element:
    section = Element("op_defaults")
    add_pairs(section, "meta_attributes", "operation-defaults", {"timeout": TIMEOUT})
    return section
