"""Prints the bill of materials of Mainstay's packages, in the CycloneDX 1.5 format.

Usage: sbom.py VERSION ARCH ASSETS_JSON

The libraries come from the lock files of the programs. ASSETS_JSON is from a native build, and names the .NET runtime.
"""
import base64
import json
import os
import sys
from pathlib import Path
from xml.etree import ElementTree

SOURCES = Path(__file__).resolve().parents[2] / "src"

# These packages check or compile the code, and nothing of them is in the programs.
BUILD_TOOLS = ("Meziantou.Analyzer", "Microsoft.CodeAnalysis.", "Microsoft.NET.ILLink.")

# The runtimes that are linked into a native binary.
RUNTIMES = ("Microsoft.NETCore.App.Runtime.NativeAOT", "Microsoft.AspNetCore.App.Runtime")
RUNTIME_IDENTIFIERS = {"x86_64": "linux-x64", "aarch64": "linux-arm64"}

Component = dict[str, object]


def license_of(name: str, version: str) -> str | None:
    """Returns the SPDX expression that a restored package declares, if it has one."""
    cache = Path(os.environ.get("NUGET_PACKAGES", Path.home() / ".nuget" / "packages"))
    nuspec = cache / name.lower() / version / f"{name.lower()}.nuspec"
    if not nuspec.exists():
        return None
    return ElementTree.parse(nuspec).findtext(".//{*}license[@type='expression']")


def component(kind: str, name: str, version: str) -> Component:
    purl = f"pkg:nuget/{name}@{version}"
    result: Component = {"type": kind, "bom-ref": purl, "name": name, "version": version, "purl": purl}
    if expression := license_of(name, version):
        result["licenses"] = [{"expression": expression}]
    return result


def libraries() -> list[Component]:
    hashes: dict[tuple[str, str], str] = {}
    for lock_file in SOURCES.glob("*/packages.lock.json"):
        for target in json.loads(lock_file.read_text(encoding="utf-8"))["dependencies"].values():
            for name, entry in target.items():
                if entry["type"] != "Project" and not name.startswith(BUILD_TOOLS):
                    hashes[name, entry["resolved"]] = base64.b64decode(entry["contentHash"]).hex()
    return [
        component("library", name, version) | {"hashes": [{"alg": "SHA-512", "content": digest}]}
        for (name, version), digest in sorted(hashes.items())
    ]


def runtimes(arch: str, assets_file: Path) -> list[Component]:
    frameworks = json.loads(assets_file.read_text(encoding="utf-8"))["project"]["frameworks"].values()
    names = [f"{runtime}.{RUNTIME_IDENTIFIERS[arch]}" for runtime in RUNTIMES]
    downloads = [pack for framework in frameworks for pack in framework.get("downloadDependencies", [])]
    packs = [pack for pack in downloads if pack["name"] in names]
    if len(packs) != len(names):
        sys.exit(f"sbom.py: {assets_file} lacks one of {', '.join(names)}, so it is not of a native build")
    # A version is written as the range [10.0.1, 10.0.1].
    return [component("framework", pack["name"], pack["version"].strip("[]").split(",")[0]) for pack in packs]


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    components = runtimes(sys.argv[2], Path(sys.argv[3])) + libraries()
    product = {
        "type": "application",
        "bom-ref": "mainstay",
        "name": "mainstay",
        "version": sys.argv[1],
        "licenses": [{"expression": "Apache-2.0"}],
    }
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"component": product},
        "components": components,
        "dependencies": [{"ref": "mainstay", "dependsOn": [part["bom-ref"] for part in components]}],
    }
    print(json.dumps(document, indent=2))


main()
