"""What the catalogue knows about a service."""
import shlex
import textwrap
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Service:
    """The scripts are Bash. They get the service's address in $ADDRESS, and the client's in $CLIENT."""

    name: str
    # What an administrator would give to `protect`. The cluster must find any further units itself.
    units: Sequence[str]
    # The ports that it takes, also with the package's own configuration.
    ports: Sequence[int]
    # This runs only on the first node, before the units are restarted there.
    configure: str
    # This runs only on the first node, and reloads nothing.
    change: str
    # This runs outside the cluster. It prints `before` at first, and `after` once the change has taken effect.
    client: str
    before: str = "amber"
    after: str = "violet"
    packages: Sequence[str] = ()
    client_packages: Sequence[str] = ()
    # Lines for debconf-set-selections.
    answers: Sequence[str] = ()
    # This runs on all nodes after the packages. It adds programs, accounts and empty folders.
    install: str = ""
    # This runs on the first node. The client finds its output in the file $HANDOUT.
    handout: str = ""
    # The folders that `protect` must name as state.
    state: Sequence[str] = ()
    # Folders that one may take for state or not, such as a cache. They excuse the finding of a service without state.
    doubtful_state: Sequence[str] = ()


def write(path: str, text: str, mode: str = "644") -> str:
    """Returns the commands that write a file. They replace $ADDRESS and $CLIENT in it, and nothing else."""
    content = shlex.quote(textwrap.dedent(text).lstrip("\n").rstrip() + "\n")
    fill = 'sed "s/\\$ADDRESS/$ADDRESS/g; s/\\$CLIENT/$CLIENT/g"'
    return f"mkdir -p $(dirname {path}); printf %s {content} | {fill} >{path}; chmod {mode} {path}\n"


def replace_setting(path: str) -> str:
    """Returns the usual change."""
    return f"sed -i s/amber/violet/ {path}\n"


def certificate(name: str, key: str, public: str) -> str:
    """Returns the command that makes a self-signed certificate."""
    return (f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN={name}"
            f" -keyout {key} -out {public}\n")


def python(program: str) -> str:
    """Returns the command that runs a client in Python. It has `address`, and a timeout on its sockets."""
    start = "import os, socket\naddress = os.environ['ADDRESS']\nsocket.setdefaulttimeout(8)\n"
    return f"python3 -c {shlex.quote(start + textwrap.dedent(program))}"
