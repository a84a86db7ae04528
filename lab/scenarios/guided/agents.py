"""The cases for `fencing setup` with Debian's agents and imitated devices. No agent of a cloud runs here."""
from pathlib import Path

from labkit import Lab, expect

from .terminal import answered, refused, typed, unchanging

DEVICE = "10.77.0.254"
LOGIN = "username=admin password=secret"
UNTRUSTED = "does not trust the certificate"
BOARDS = {f"n{number}": f"10.77.0.21{number}" for number in (1, 2, 3, 4)}


def start_devices(lab: Lab) -> None:
    certificate, key = lab.folder / "device.crt", lab.folder / "device.key"
    lab.run("sw", f"""
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=device -addext subjectAltName=IP:{DEVICE} \\
            -keyout {key} -out {certificate}
        : >{clear_text_log(lab)}
        for address in {' '.join(BOARDS.values())}; do ip address add $address/24 dev br0; done
        LAB_DIR={lab.folder} setsid --fork {Path(__file__).with_name("mock_devices.py")} {certificate} {key} \\
            {clear_text_log(lab)} </dev/null >{lab.folder}/devices.log 2>&1""")
    lab.until("n1", f"curl --insecure https://{DEVICE}:8006/")


def clear_text_log(lab: Lab) -> Path:
    return lab.folder / "clear-text.log"


def drill_and_delete(lab: Lab, *devices: str) -> None:
    typed(lab, "mainstay drill n2 --yes", "n2 was fenced by")
    lab.run("n1", f"mainstay stonith delete {' '.join(devices)} --force")


def bare_pair(lab: Lab) -> None:
    start_devices(lab)
    lab.run("n1", "mainstay cluster create shop n1 n2 --yes")
    typed(lab, "mainstay health || true", "Run: mainstay fencing setup")


def self_signed_vcenter(lab: Lab) -> None:
    setup = f"mainstay fencing setup vmware_rest ip={DEVICE} {LOGIN}"
    refused(lab, f"{setup} --preview", "ssl_insecure=1")
    refused(lab, f"{setup} ssl_insecure=0 --yes", UNTRUSTED)
    questions = [(f"{DEVICE}? [y/N]", "y"), ("Go on? [y/N]", "y"), ("n2. [y/N]", "n")]
    typed(lab, answered(setup, questions), "The fencing of n2 uses fence-vmware-rest")
    drill_and_delete(lab, "fence-vmware-rest")


def proxmox(lab: Lab) -> None:
    setup = f"mainstay fencing setup pve ip={DEVICE} username=admin ssl_insecure=1 --yes"
    refused(lab, f"{setup} password=wrong --map n1=101,n2=102", "check its address and login")
    refused(lab, f"{setup} password=secret", "--map n1=PLUG")
    typed(lab, f"{setup} password=secret --map n1=101,n2=102", "pve_node_auto=1")
    drill_and_delete(lab, "fence-pve")


def redfish(lab: Lab) -> None:
    setup = f"mainstay fencing setup redfish {LOGIN} --map n1={BOARDS['n1']},n2={BOARDS['n2']} --yes"
    refused(lab, setup, UNTRUSTED)
    typed(lab, f"{setup} ssl_insecure=1", "The fencing of n2 uses fence-n2")
    drill_and_delete(lab, "fence-n1", "fence-n2")


def trusted_ovirt(lab: Lab) -> None:
    lab.run_on(["n1", "n2"], f"cp {lab.folder}/device.crt /usr/local/share/ca-certificates; update-ca-certificates")
    printed = typed(lab, f"mainstay fencing setup rhevm ip={DEVICE} {LOGIN} --yes", "ssl=1")
    expect(UNTRUSTED not in printed, "the command doubts a trusted certificate")
    drill_and_delete(lab, "fence-rhevm")
    expect(clear_text_log(lab).read_text() == "", "a login has travelled without TLS")


def exposed_password(lab: Lab) -> None:
    """With ssl=0, the device is the one that release 0.4.0 has made."""
    typed(lab, f"mainstay fencing setup vmware_rest ip={DEVICE} {LOGIN} ssl=0 --yes", "travels in clear text")
    expect("session" in clear_text_log(lab).read_text(), "the device has not noticed a login without TLS")
    repair = "mainstay fencing setup fence_vmware_rest ssl=1 --nodes n1,n2"
    typed(lab, "mainstay health", f"Run: {repair}", code=1)
    typed(lab, f"{repair} --yes", "ssl=1")
    typed(lab, "mainstay health", "OK")
    unchanging(lab, f"{repair} --yes", "Nothing was changed")


def missing_agent(lab: Lab) -> None:
    lab.run_on(["n1", "n2"], "rm /usr/lib/ocf/resource.d/heartbeat/Filesystem; mkdir -p /var/data")
    refused(lab, "mainstay protect nginx --filesystem n2:/data --directory /var/data --fstype nfs --yes",
            "resource-agents-extra")
