"""Administrators give and take rights. The user then tries them, on another node where that is promised."""
from ..admin.facts import Succeeds, element, no, option
from ..admin.scratch import ScratchJob, given_running
from ..admin.steps import Step
from ..admin.ways import Way, define, pcs, typed
from ..api import CURL, Api, post
from ..event import Company
from ..shell import Shell
from ..world import World

PASSWORD = "lab-password"
ADD_USER = typed("groupadd --force try-ann",
                 "id try-ann || useradd --gid try-ann --groups haclient try-ann",
                 f"chpasswd <<<try-ann:{PASSWORD}")
AS_USER = "setpriv --reuid try-ann --regid try-ann --init-groups"
READ = f"{AS_USER} cibadmin --query | grep -q try-home"
WRITE = f"{AS_USER} crm_resource -r try-a --meta -p touched -v $RANDOM$RANDOM"
SECRET = r'(?:"secret": ?"|^(?!{))(?P<secret>[^"\s]+)'

# A busy node agent can miss a change of tokens or roles. It then gets it at the exchange of every minute.
EXCHANGE_SECONDS = 200


def _answers(path: str, words: str, host: str = "{other}") -> Succeeds:
    request = f"{CURL} -H 'Authorization: Bearer {{secret}}' https://{host}:2224/api/v1{path}"
    return Succeeds(f"{request} | grep {words}", host)


class AccessLists(ScratchJob):
    kind = "access-lists"
    company = Company.FAULTS
    reason = "The lists also restrict what the API does for other administrators."
    needs_node_agents = True
    steps = [
        given_running("a"),
        Step(ADD_USER, on="{node}"),
        Step(pcs("acl enable"), "crm configure property enable-acl=true", then=[Succeeds(f"! {READ}")]),
        Step(pcs("acl role create try-role read xpath /cib"),
             define("role try-role read xpath:/cib"),
             then=[element("try-role")]),
        Step(pcs("acl user create try-ann try-role"),
             define("acl_target try-ann try-role"),
             then=[Succeeds(READ), Succeeds(f"! {WRITE}")]),
        Step(pcs("acl permission add try-role write id try-a"), then=[Succeeds(WRITE)]),
        Step(pcs("acl permission delete try-role-write"), then=[Succeeds(f"! {WRITE}")]),
        Step(pcs("acl user delete try-ann"), then=[Succeeds(f"! {READ}")]),
        Step(pcs("acl group create try-ann"), then=[element("try-ann")]),
        Step(pcs("acl role assign try-role to group try-ann"), then=[Succeeds(READ)]),
        Step(pcs("acl role unassign try-role from group try-ann"),
             pcs("acl group delete try-ann"),
             pcs("acl role delete try-role"),
             then=[Succeeds(f"! {READ}")]),
        Step(pcs("acl disable"), then=[Succeeds(WRITE)])]
    undo = Step("pcs property unset enable-acl", then=[no(option("crm_config", "enable-acl"))])


class Tokens(ScratchJob):
    kind = "tokens"
    weight = 0.3
    interruptible = False
    company = Company.FAULTS
    reason = "Other work could replace the certificate whose fingerprint the job has noted."
    needs_node_agents = True
    steps = [
        Step("mainstay api token create try-token viewer",
             post("/tokens", name="try-token", role="viewer"),
             captures=SECRET, then=[_answers("/session", "viewer")], seconds=EXCHANGE_SECONDS),
        Step("mainstay host fingerprint", on="{node}", captures=r"(?P<fingerprint>sha256:\S+)",
             then=[_answers("/session", "viewer", "{node}")], seconds=EXCHANGE_SECONDS),
        Step(post("/clusters", name="try-twin", addresses=["https://{node}:2224"], fingerprints=["{fingerprint}"],
                  token="{secret}"),
             then=[_answers("/clusters", "try-twin")], seconds=EXCHANGE_SECONDS),
        Step("DELETE /clusters/try-twin", then=[_answers("/clusters", "-v try-twin")], seconds=EXCHANGE_SECONDS),
        Step("mainstay api token delete try-token",
             "DELETE /tokens/try-token",
             then=[_answers("/session", "not-signed-in")], seconds=EXCHANGE_SECONDS)]
    undo = Step("if mainstay api token list | grep try-token; then mainstay api token delete try-token; fi")

    def tidy_up(self, world: World, shell: Shell) -> None:
        api = Api(shell, self.via)
        if "try-twin" in api.send("GET /clusters"):
            api.send("DELETE /clusters/try-twin")
        super().tidy_up(world, shell)


class Roles(ScratchJob):
    kind = "roles"
    company = Company.FAULTS
    reason = "Other work could end the session, or withdraw the logins that spread the role."
    needs_node_agents = True
    weight = 0.3
    _HAS_ROLE = "mainstay api role list | grep try-ann"
    steps = [
        Step(ADD_USER, on="{other}"),
        Step("mainstay api role set user:try-ann operator",
             post("/roles", holder="user:try-ann", role="operator"),
             then=[Succeeds(_HAS_ROLE, "{other}")], seconds=EXCHANGE_SECONDS),
        Step(post("/session", method="password", user="try-ann", password=PASSWORD),
             on="{other}", captures=SECRET, then=[_answers("/session", "operator")]),
        Step("date +%s000", captures=r"(?P<now>\d+)"),
        Step('POST /incidents/acknowledgements {"observer": "{node}", "detected": {now}}',
             then=[_answers("/incidents/acknowledgements", "{now}")], seconds=EXCHANGE_SECONDS),
        Step("mainstay api role delete user:try-ann",
             "DELETE /roles/user:try-ann",
             then=[Succeeds(f"! {_HAS_ROLE}", "{other}")], seconds=EXCHANGE_SECONDS),
        Step((Way("delete", "DELETE /session", token="{secret}"),),
             on="{other}", then=[_answers("/session", "not-signed-in")])]
