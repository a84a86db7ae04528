"""The steps of a run, in their order."""
import os
import shutil
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from selection.parts import Batch, Part
from selection.plan import Plan

from .steps import REPORTS, Steps

# These settings save the compilers processor time, as in eng/native.sh. The programs under test must not inherit them.
COMPILER_SETTINGS = {
    "DOTNET_TieredPGO": "0",
    "DOTNET_TC_CallCountThreshold": "2000",
    "DOTNET_gcServer": "0",
    "DOTNET_GCgen0size": "0x10000000",
}
CHECK_PARTS = ["env", "--chdir=eng", "python3", "-m", "selection.check_parts"]
FORMAT = ["dotnet", "format", "whitespace", ".", "--folder", "--verify-no-changes", "--exclude", "artifacts"]


class Run:
    def __init__(self, root: Path, steps: Steps, plan: Plan) -> None:
        self._root = root
        self._steps = steps
        self._plan = plan
        self._environment = {"MAINSTAY_QUICK": " ".join(plan.assemblies)}
        self._titles: Counter[str] = Counter()

    def execute(self, seed: str | None) -> list[Part]:
        """Runs all steps. Returns the parts that the changes need, and that have not run."""
        with ThreadPoolExecutor(max_workers=1) as background:
            try:
                is_ready = self._prepare(background)
            except BaseException:
                self._steps.stop()
                raise
        if not is_ready:
            print("The slow tests cannot run, because a build has failed.")
            return []

        choice = self._plan.choose(self._steps.elapsed(), seed)
        print(choice.describe(), flush=True)
        impossible = self._lacking_recordings(choice.selected + choice.fill)
        settled = list(impossible)
        for stage in self._plan.stages(choice):
            while batch := stage.next_batch(settled, self._steps.elapsed()):
                self._run_batch(batch)
                settled += batch.parts
        too_late = [part for part in choice.selected if part not in settled]
        return impossible + too_late + choice.left_out

    def _run_batch(self, batch: Batch) -> None:
        self._titles[batch.title] += 1
        count = self._titles[batch.title]
        title = batch.title if count == 1 else f"{batch.title} ({count})"
        environment = self._environment | batch.environment() | {"MAINSTAY_REPORTS": REPORTS}
        self._steps.run(title, batch.command(builds=False), environment)

    def _prepare(self, background: ThreadPoolExecutor) -> bool:
        """Two lanes keep both processors busy. The tests run alone, because some of them have time limits."""
        # The formatter walks the whole tree, so it runs before the builds write to it.
        installation = background.submit(self._install)
        self._steps.run("formatting", FORMAT, COMPILER_SETTINGS)
        self._steps.run("./mainstay demo", ["timeout", "--foreground", "15m", "./mainstay", "demo"], shown_lines=12)
        scripts = background.submit(self._check_scripts)
        is_built = self._build("Mainstay.slnx") and self._build("eng/Extras.slnx")
        installation.result()
        is_packaged = is_built and self._package()
        scripts.result()
        if not is_built:
            return False

        checks = background.submit(self._check_packages if is_packaged else lambda: None)
        self._steps.run("every slow test has a part", CHECK_PARTS)
        self._steps.run("tests of the lab's tools", ["python3", "-m", "unittest", "discover", "-s", "lab"])
        checks.result()
        self._steps.run("simulator through the tool", ["./mainstay", "ring-sim", "--seed=5"], shown_lines=1)
        self._run_quick_tests()
        return is_packaged

    def _install(self) -> None:
        if os.geteuid() == 0 and shutil.which("apt-get"):
            self._steps.run("Debian's packages", ["bash", "eng/install-lab-packages.sh"])
        else:
            print("This is not root on Debian: the suites will say what they lack.")

    def _check_scripts(self) -> None:
        self._steps.run("lint and types of the scripts", ["bash", "eng/lint.sh"], shown_lines=1)
        self._steps.run("tests of CI and qualification", ["python3", "-m", "unittest", "discover", "-s", "eng"])
        self._steps.run("the manual's site and its links", ["python3", "eng/manual_site.py"], shown_lines=1)

    def _build(self, solution: str) -> bool:
        """The README's test command and the native programs both use what this compiles."""
        command = ["dotnet", "build", solution, "-v", "quiet", "-clp:ErrorsOnly"]
        return self._steps.run(f"build of {solution} with analyzers", command, COMPILER_SETTINGS)

    def _package(self) -> bool:
        self._fetch_old_glibc()
        if not self._steps.run("native programs", ["bash", "eng/native.sh"], self._environment):
            return False
        folder = self._root / "artifacts/package"
        shutil.rmtree(folder, ignore_errors=True)
        if not self._steps.run("packages", ["bash", "eng/package.sh", "--fast"], self._environment):
            return False
        self._environment["MAINSTAY_PROGRAMS"] = str(self._root / "artifacts/bin")
        self._environment["MAINSTAY_PACKAGE"] = str(next(folder.glob("*.deb")))
        return True

    def _fetch_old_glibc(self) -> None:
        self._steps.run("glibc 2.28", ["bash", "-c", "eng/sysroot.sh || true"])
        if not any(self._root.glob("artifacts/sysroot/*/complete")):
            print("glibc 2.28 is not available (eng/sysroot.sh): its tests will be reported as skipped.")
            self._environment["MAINSTAY_SYSROOT"] = "none"

    def _check_packages(self) -> None:
        package = Path(self._environment["MAINSTAY_PACKAGE"])
        self._steps.run("lintian", ["lintian", "--allow-root", "--fail-on", "error", str(package)])
        self._steps.run("rpmlint", ["bash", "eng/package/rpmlint.sh", *map(str, package.parent.glob("*.rpm"))])

    def _run_quick_tests(self) -> None:
        """This is the README's test command. It must skip nothing, also without the outside recordings."""
        options = "--fail-skips on --report-xunit-xml"
        environment = {"MAINSTAY_SHARED": f"{REPORTS}/nowhere", "TestingPlatformCommandLineArguments": options}
        command = ["dotnet", "test", "--results-directory", REPORTS, "--results-directory-layout", "flat"]
        self._steps.run("dotnet test", command, self._environment | environment)

    def _lacking_recordings(self, parts: list[Part]) -> list[Part]:
        recordings = self._root / (os.environ.get("MAINSTAY_SHARED") or "../shared") / "cases"
        if recordings.is_dir():
            return []
        print(f"The suite 'recorded' is left out, because {recordings} is missing (CONTRIBUTING.md).")
        return [part for part in parts if part.suite == "recorded"]
