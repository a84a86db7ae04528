"""Prints the parameters and actions of an agent's meta-data from standard input, without the descriptions."""
import sys
from xml.etree import ElementTree


def main() -> None:
    agent = ElementTree.parse(sys.stdin).getroot()
    for element in agent.iter():
        # Two of Debian's agents announce another state file than they use. The scenarios compare the real ones.
        if element.get("default", "")[:1] in ("", "/"):
            element.attrib.pop("default", None)
        if element.tag in ("parameter", "content", "option", "action"):
            print("   ", element.tag, sorted(element.attrib.items()))


main()
