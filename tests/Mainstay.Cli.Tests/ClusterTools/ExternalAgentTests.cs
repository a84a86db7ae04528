using System.Xml.Linq;
using Mainstay.Cli.Commands.Native.Monitor;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>What <c>crm_mon --external-agent</c> tells its program.</summary>
public sealed class ExternalAgentTests
{
    private static string Operation(string name, int interval, int code, int status, int expected, int call) =>
        $"<lrm_rsc_op id=\"db_{name}_{interval}\" operation_key=\"db_{name}_{interval}\" operation=\"{name}\" interval=\"{interval}\" "
        + $"rc-code=\"{code}\" op-status=\"{status}\" call-id=\"{call}\" last-rc-change=\"9\" transition-key=\"1:2:{expected}:x\"/>";

    private static List<string> Told(params string[] operations) =>
    [
        .. ExternalAgent.Operations(XDocument.Parse(
                $"<cib><status><node_state id=\"1\" uname=\"alpha\"><lrm id=\"1\"><lrm_resources><lrm_resource id=\"db\">{string.Concat(operations)}"
                + "</lrm_resource></lrm_resources></lrm></node_state></status></cib>"))
            .Select(item => string.Join(' ', item.Variables.Values)),
    ];

    [Fact]
    public void Finished_operations_are_events_but_not_probes_that_find_what_was_expected()
    {
        Assert.Equal(
            ["alpha db start OK 0 0 0", "alpha db monitor Not running 7 0 0", "alpha db monitor OK 0 7 0"],
            Told(
                Operation("start", 0, code: 0, status: 0, expected: 0, call: 2),
                Operation("monitor", 10000, code: 7, status: 0, expected: 0, call: 3),
                Operation("monitor", 0, code: 0, status: 0, expected: 7, call: 1)));
        Assert.Empty(Told(
            Operation("monitor", 0, code: 7, status: 0, expected: 7, call: 1), Operation("start", 0, code: 193, status: -1, expected: 0, call: -1)));
    }
}
