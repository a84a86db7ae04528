#!/usr/bin/env python3
"""The host of an address loses its power. The default cluster must fence it, move the address and take it back."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import expect, scenario, status, wait_for  # noqa: E402

ADDRESS = "10.77.0.100"


def main() -> None:
    with scenario.default_cluster(__doc__) as lab:
        lab.run("n1", f"mainstay resource create vip ocf:mainstay:Address ip={ADDRESS} meta resource-stickiness=100")
        [lost] = wait_for("the address to start", lambda: status.holders_of(lab, ADDRESS))

        lab.power_off(lost)
        [holder] = wait_for("the address to move", lambda: status.holders_of(lab, ADDRESS))
        expect(f"fence reboot {lost} done" in [event.text for event in lab.events()], f"{lost} was not fenced")
        status.await_online(lab, lab.hosts)
        print(f"passed: the address has moved from {lost} to {holder}")


if __name__ == "__main__":
    scenario.run(main)
