"""Decides which differences between two commits can outdate a result. In doubt, a difference counts."""
import re
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import cache

from selection.areas import is_below

from .comments import without_comments
from .git import Difference, Git

# These paths decide what the packages do. The tests and the lab are not among them.
PRODUCT = (
    "src", "packaging", "eng/package*", "eng/native*", "eng/sysroot.sh", "eng/*.targets", "global.json", "Directory.*")

# No change of these files outdates anything.
TESTS = ("tests/*",)
MANUAL = ("*.md", "docs/*", "packaging/man/*", "packaging/debian/changelog", "evidence/*")
CHECKERS = (
    "src/Mainstay.Simulator/*/Checkers/*", "src/Mainstay.Simulator/*Checker.cs", "src/Mainstay.Simulator/Excusing/*",
    "src/Mainstay.Simulator/Predictions/PredictionJudge.cs", "src/*/PublicAPI.*.txt",
    "eng/package/check.sh", "eng/package/rpmlint.sh", "packaging/rpm/rpmlint.toml")

# Surveys type the commands of the tutorials, so those count although the rest of the manual does not.
TUTORIALS = "docs/tutorials/*.md"
CONSOLE_BLOCK = re.compile(r"^ *```console$.*?^ *```$", re.M | re.S)
PACKAGE_VERSION = re.compile(r"(?<=mainstay[_-])\d+\.\d+\.\d+")

# The section ends where another section or a macro begins a line.
RPM_CHANGELOG = re.compile(r"^%changelog\n(^(?!%).*\n)*", re.M)

# A new version number outdates the gates, but selects no survey.
VERSION_FILE = "Directory.Build.props"
VERSION = re.compile(r"<Version>(.*)</Version>")
LOCKED_VERSION = re.compile(r'("mainstay[\w.-]*"): "\[[\w.-]+, \)"', re.IGNORECASE)


@dataclass(frozen=True)
class Changes:
    of_product: list[str]       # Each of these files outdates all gates.
    for_surveys: list[str]      # Each of these files outdates the surveys of its areas.


def changes_between(git: Git, old_commit: str, new_commit: str) -> Changes:
    differences = [entry for entry in git.differences(old_commit, new_commit) if not _is_harmless(entry.path)]
    texts = git.read_blobs(blob for entry in differences for blob in entry.blobs)
    changes = Changes([], [])
    for entry in differences:
        old, new = _substance_of(entry, texts)
        if old != new and is_product(entry.path):
            changes.of_product.append(entry.path)
        if _without_version(entry.path, old) != _without_version(entry.path, new):
            changes.for_surveys.append(entry.path)
    return changes


def is_product(path: str) -> bool:
    return any(is_below(path, pattern) for pattern in PRODUCT)


def _is_harmless(path: str) -> bool:
    if fnmatchcase(path, TUTORIALS):
        return False
    return any(fnmatchcase(path, pattern) for pattern in TESTS + MANUAL + CHECKERS)


def _substance_of(entry: Difference, texts: dict[str, str]) -> tuple[str, str]:
    """The modes tell a missing file from an empty one, and a program from a plain file."""
    old = _substance(entry.path, texts.get(entry.old_blob, ""))
    new = _substance(entry.path, texts.get(entry.new_blob, ""))
    return f"{entry.old_mode} {old}", f"{entry.new_mode} {new}"


@cache
def _substance(path: str, text: str) -> str:
    if fnmatchcase(path, TUTORIALS):
        return PACKAGE_VERSION.sub("", "\n".join(CONSOLE_BLOCK.findall(text)))
    if path.endswith(".spec"):
        return RPM_CHANGELOG.sub("", text)
    return without_comments(path, text)


def _without_version(path: str, text: str) -> str:
    if path == VERSION_FILE:
        return VERSION.sub("", text)
    if path.endswith("/packages.lock.json"):
        return LOCKED_VERSION.sub(r"\1", text)
    return text
