"""Administrators tie scratch resources to nodes, to tickets and to each other. A later step shows each tie's effect."""
from ..admin.facts import InStatus, Stored, element, no, node_setting
from ..admin.scratch import ScratchJob, given, given_running, primitive
from ..admin.steps import Step
from ..admin.ways import apply, define, delete, pcs, put, redefine
from ..event import Company

TIE = element("try-tie")
LEAVES = "stop a, start a other"
RETURNS = "stop a other, start a"


class Orders(ScratchJob):
    kind = "orders"
    steps = [
        given_running("a", "b"),
        Step(pcs("constraint order try-a then try-b id=try-tie"),
             pcs("constraint order set try-a try-b setoptions id=try-tie"),
             define("order try-tie Mandatory: try-a try-b"),
             """crm configure xml '<rsc_order id="try-tie" first="try-a" then="try-b"/>'""",
             put("constraints/orders/try-tie", first="try-a", then="try-b"),
             then=[TIE]),
        Step(pcs("resource safe-disable try-a"), refusal="try-b"),
        Step(pcs("resource disable try-a"), calls="stop b, stop a"),
        Step(pcs("constraint order delete try-a try-b"),
             "crm configure delete try-tie",
             delete("constraints/orders/try-tie"),
             then=[no(TIE)], calls="start b")]


class Colocations(ScratchJob):
    kind = "colocations"
    steps = [
        given_running("a", "b"),
        Step(pcs("constraint colocation add try-b with try-a id=try-tie"),
             define("colocation try-tie inf: try-b try-a"),
             put("constraints/colocations/try-tie", resource="try-b", withResource="try-a", score="INFINITY"),
             then=[TIE]),
        Step(pcs("resource move try-a", waits=True), calls=f"{LEAVES}, stop b, start b other"),
        Step(pcs("constraint colocation delete try-b try-a"),
             pcs("constraint delete try-tie"),
             delete("constraints/colocations/try-tie"),
             then=[no(TIE)]),
        Step(pcs("resource ban try-a"), calls=RETURNS),
        Step(pcs("constraint colocation set try-a try-b setoptions id=try-tie score=INFINITY"),
             then=[TIE], calls="stop b other, start b")]


class Relocate(ScratchJob):
    kind = "relocate"
    company = Company.FAULTS
    reason = "A relocation also pins what the work of others is about to move."
    minds_failures = True
    steps = [
        given_running("a"),
        Step("pcs resource move try-a {other}", calls=LEAVES),
        Step(pcs("resource relocate run try-a", waits=True),
             then=[no(Stored("rsc_location[@rsc='try-a']"))], calls=RETURNS, atomic=False),
        Step("crm configure location pcs-relocate-try-a try-a inf: {node}"),
        Step(pcs("resource relocate clear"), then=[no(element("pcs-relocate-try-a"))])]
    undo = Step("pcs resource relocate clear")


class ExpiringBan(ScratchJob):
    kind = "expiring-ban"
    weight = 0.3
    company = Company.FAULTS
    reason = "The ban must expire without a new plan that another change has caused."
    claimed = (*ScratchJob.claimed, "clock")
    pauses_writer = True
    steps = [
        given(primitive("a", "meta resource-stickiness=0"), calls="start a"),
        Step("pcs resource ban try-a {node} lifetime=PT15S",
             "crm resource ban try-a {node} PT15S",
             "crm_resource --ban -r try-a -N {node} --lifetime PT15S",
             calls=f"{LEAVES}, {RETURNS}"),
        Step(pcs("resource clear try-a --expired"), then=[no(Stored("rsc_location[@rsc='try-a']"))])]


class NodeAttributes(ScratchJob):
    kind = "node-attributes"
    steps = [
        given(primitive("a", "meta resource-stickiness=0"), calls="start a"),
        Step(pcs("constraint location try-a rule score=-INFINITY 'defined try-busy'"),
             define("location try-tie try-a rule -inf: defined try-busy"),
             put("constraints/locations/try-tie", resource="try-a", score="-INFINITY",
                 rule={"attributes": [{"attribute": "try-busy", "operation": "defined"}]}),
             then=[Stored("expression[@attribute='try-busy']")]),
        Step(pcs("node attribute {node} try-busy=1"),
             "crm node attribute {node} set try-busy 1",
             "crm configure node {node} attributes try-busy=1",
             apply("node {node} attributes try-busy=1"),
             put("nodes/{node}/attributes/try-busy", value="1"),
             then=[node_setting("try-busy", "1")], calls=LEAVES),
        Step(pcs("node attribute {node} try-busy="),
             "crm node attribute {node} delete try-busy",
             delete("nodes/{node}/attributes/try-busy"),
             then=[no(node_setting("try-busy"))], calls=RETURNS),
        Step("attrd_updater -N {node} -n try-busy -U 1",
             "crm_attribute -N {node} -l reboot -n try-busy -v 1",
             "crm node status-attr {node} set try-busy 1",
             calls=LEAVES),
        Step("attrd_updater -N {node} -n try-busy -D", "crm node status-attr {node} delete try-busy", calls=RETURNS)]
    undo = Step("attrd_updater -N {node} -n try-busy -D")


class Tags(ScratchJob):
    kind = "tags"
    steps = [
        given_running("a", "b"),
        Step(pcs("tag create try-tag try-a"),
             define("tag try-tag try-a"),
             put("tags/try-tag", members=["try-a"]),
             then=[element("try-tag")]),
        Step(define("location try-tie try-tag -inf: {node}"), calls=LEAVES),
        Step(pcs("tag update try-tag add try-b"),
             redefine("tag try-tag try-a try-b"),
             put("tags/try-tag", members=["try-a", "try-b"]),
             calls="stop b, start b other"),
        Step("pcs constraint delete try-tie", then=[no(TIE)]),
        Step(pcs("resource disable try-tag"), "crm resource stop try-tag", calls="stop a other, stop b other"),
        Step(pcs("tag delete try-tag"),
             "crm configure delete try-tag",
             delete("tags/try-tag"),
             then=[no(element("try-tag")), element("try-a")])]


class Tickets(ScratchJob):
    kind = "tickets"
    steps = [
        given_running("a"),
        Step(pcs("constraint ticket add try-ticket try-a loss-policy=stop id=try-tie"),
             pcs("constraint ticket set try-a setoptions ticket=try-ticket loss-policy=stop id=try-tie"),
             define("rsc_ticket try-tie try-ticket: try-a loss-policy=stop"),
             put("constraints/tickets/try-tie", ticket="try-ticket", resource="try-a", lossPolicy="stop"),
             then=[TIE], calls="stop a"),
        Step("crm_ticket -t try-ticket --grant --force", "crm --force site ticket grant try-ticket", calls="start a"),
        Step("crm_ticket -t try-ticket --standby",
             "crm site ticket standby try-ticket",
             "pcs booth ticket standby try-ticket",
             calls="stop a"),
        Step("crm_ticket -t try-ticket --activate",
             "crm site ticket activate try-ticket",
             "pcs booth ticket unstandby try-ticket",
             calls="start a"),
        Step("crm_ticket -t try-ticket --revoke --force",
             "crm --force site ticket revoke try-ticket",
             "pcs booth ticket cleanup try-ticket",
             then=[InStatus("ticket_state[@granted='true']", exists=False)], calls="stop a"),
        Step(pcs("constraint ticket delete try-ticket try-a"),
             delete("constraints/tickets/try-tie"),
             then=[no(TIE)], calls="start a")]
    undo = Step("crm_ticket -t try-ticket --cleanup --force")
