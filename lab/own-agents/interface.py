"""Prints the parameters and actions of an agent's meta-data from standard input, without the descriptions."""
import sys
from xml.etree import ElementTree


def main() -> None:
    agent = ElementTree.parse(sys.stdin).getroot()
    # Pacemaker 3.0.2 has added this parameter, and Debian's agents are older.
    for parameters in agent.findall("parameters"):
        parameters[:] = [entry for entry in parameters if entry.get("name") != "allow_fencing_disabled"]
    for element in agent.iter():
        # Two of Debian's agents announce another state file than they use. The scenarios compare the real ones.
        if element.get("default", "")[:1] in ("", "/"):
            element.attrib.pop("default", None)
        if element.tag in ("parameter", "content", "option", "action"):
            print("   ", element.tag, sorted(element.attrib.items()))


main()
