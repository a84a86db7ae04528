using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

public sealed class StateTests
{
    [Fact]
    public void A_node_has_its_kind_and_its_owner()
    {
        using var console = new ApiConsole();
        File.Copy(ClusterTools.RemoteNodeToolTests.RecordedPath, console.CibPath, overwrite: true);
        var nodes = console.Get<ClusterView>("state").Nodes.Select(node => $"{node.Name} {node.Kind} {node.State} {node.Owner}");
        Assert.Equal(["ash member online ", "birch member online ", "far remote online ash", "inside guest online birch"], nodes);
    }

    // The manager leaves them out for the live pages, by the same rule.
    [Fact]
    [Suite(Suite.Recorded)]
    public void Probes_that_have_found_nothing_make_no_difference_to_the_state()
    {
        using var console = new ApiConsole();
        var compared = 0;
        foreach (var file in Directory.GetFiles(Repository.SharedPath("cases", "scheduler", "xml")))
        {
            var cib = XDocument.Load(file);
            var migrated = cib.Descendants("lrm_rsc_op").Where(entry => (string?)entry.Attribute("operation") is "migrate_to" or "migrate_from")
                .Select(entry => (string?)entry.Parent!.Attribute("id")).ToHashSet();
            var idle = cib.Descendants("lrm_resource").Where(history => !migrated.Contains((string?)history.Attribute("id"))
                && history.Attribute("shutdown-lock") is null && history.Elements().All(IsIdleProbe)).ToList();
            if (idle.Count == 0 || Shown(cib) is not { } whole) continue;
            idle.Remove();
            Assert.True(whole == Shown(cib), file);
            compared++;
        }

        Assert.InRange(compared, 200, int.MaxValue);

        string? Shown(XDocument cib)
        {
            cib.Save(console.CibPath);
            try
            {
                var state = console.Get<ClusterView>("state");
                Assert.Distinct(state.Nodes.Select(node => node.Name));
                return ContractJson.Write(state with { Time = 0, Resources = [.. state.Resources.OrderBy(one => one.Id, StringComparer.Ordinal)] });
            }
            catch (ApiException)
            {
                return null;
            }
        }
    }

    private static bool IsIdleProbe(XElement entry) =>
        ((string?)entry.Attribute("operation"), (string?)entry.Attribute("interval"), (string?)entry.Attribute("rc-code"), (string?)entry.Attribute("op-status"))
            is ("monitor", "0", "7", "0") && ((string?)entry.Attribute("transition-key"))?.Split(':') is null or [_, _, "7", _];
}
