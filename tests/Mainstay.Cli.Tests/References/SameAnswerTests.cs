using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cib.Secrets;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Manager.Core;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Health;
using Mainstay.Operations.Predictions;
using Mainstay.Operations.Takeover;
using Mainstay.Scheduler;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.References;

/// <summary>A configuration and its form with templates and references get the same answers.</summary>
public sealed partial class SameAnswerTests
{
    private static readonly string[] s_commands =
    [
        "pcs status --full", "pcs resource status", "pcs stonith status", "pcs resource config", "pcs stonith config",
        "pcs resource config --output-format json", "pcs stonith config --output-format json", "pcs resource utilization",
        "pcs resource relations g", "pcs status query resource power is-stonith", "crm status", "crm resource param ip show ip",
        "crm_mon -1 -r", "crm_resource -L", "crm_simulate -L -s -U", "stonith_admin -L", "stonith_admin -l n2", "stonith test power n1",
        "explain ip", "explain a", "explain c", "crm_resource -r ip -g ip", "crm_resource -r power -g account",
    ];

    // These fail for some configurations. The edits among them show that both forms also change alike.
    private static readonly string[] s_fallibleCommands =
    [
        "stonith_admin -Q power", "stonith_admin -s power", "crm_verify -L", "check resilience", "crm_resource -r a -z -g cpu",
        "crm_resource -r b -m -g priority", "pcs resource delete power", "pcs resource group add g power", "crm resource demote c",
        "pcs resource enable ip", "pcs resource disable a", "pcs resource manage g", "crm resource start b", "pcs stonith enable power",
        "pcs resource update ip ip=192.0.2.251", "crm_resource -r ip -g ip", "crm_simulate -L -s",
    ];

    public static TheoryData<int> ManySeeds => [.. Enumerable.Range(3, 40)];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Both_forms_get_the_same_answers(int seed) => Compare(seed);

    [Theory]
    [Suite(Suite.Long)]
    [MemberData(nameof(ManySeeds))]
    public void Both_forms_get_the_same_answers_for_many_seeds(int seed) => Compare(seed);

    [Fact]
    public void A_fence_device_from_a_template_is_listed_and_gets_its_parameters()
    {
        using var console = new ReferenceConsole(new XElement("resources"));
        console.Do("crm -F configure rsc_template t stonith:fence_mock params account=a pcmk_host_list=n1");
        Assert.Contains("no fencing resources", console.Run("crm_verify -L -V"));
        console.Do("crm -F configure primitive f @t op monitor interval=60s");
        console.Api.Settle();

        Assert.DoesNotContain("No stonith devices", console.Do("pcs status"));
        Assert.Matches(@"f\s+\(stonith:fence_mock\):\s+Started", console.Do("pcs stonith status"));
        Assert.Contains("account=a", console.Do("pcs stonith config"));
        Assert.Equal("f\n1 fence device found\n", console.Do("stonith_admin -L"));
        Assert.Equal("f\n1 fence device found\n", console.Do("stonith_admin -l n1"));
        Assert.Equal("0 fence devices found\n", console.Do("stonith_admin -l n2"));
        Assert.Empty(console.Do("stonith_admin -Q f"));
        Assert.Equal("f answers\nn1: power is on\n", console.Do("stonith test f"));
        Assert.Contains("account", console.Do("crm_resource -r f --query-xml"));
        Assert.DoesNotContain("account", console.Do("crm_resource -r f --query-xml-raw"));
    }

    private static void Compare(int seed)
    {
        var generator = new GeneratedResources(seed);
        var resources = generator.Plain();
        using var plain = new ReferenceConsole(resources);
        using var shared = new ReferenceConsole(generator.WithReferences(resources));
        Assert.DoesNotContain(GeneratedResources.Password, new SecretMask().Apply(shared.Cib).ToString());

        plain.Settle();
        shared.Settle();

        Assert.Multiple(
            () => Assert.All(Readings(plain).Zip(Readings(shared)), answers => AssertAlike("a reader", answers.First, answers.Second)),
            () => Assert.All(s_commands, line => AssertAlike(line, plain.Do(line), shared.Do(line))),
            () => Assert.All(s_fallibleCommands, line => AssertAlike(line, plain.Run(line), shared.Run(line))));
    }

    private static IEnumerable<string> Readings(ReferenceConsole console)
    {
        var cib = console.Cib;
        var document = CibDocument.FromRoot(cib.Root!);
        var ids = CibTree.Resources(cib).Select(CibTree.Id).ToList();
        yield return Join(DeviceCatalog.For(document, "n1", 0).Select(device => $"{device.Id} {device.Agent} {Join(device.Parameters)}"));
        yield return $"delay {TwoNodeDelay.IsReplaced(document)}";
        yield return Join(RestoreGuards.ServiceAddresses(cib));
        yield return Join(ids.Select(new WhatIfEditor(document).MonitorIntervalMs));
        yield return Join(new TakeoverCib(document, DateTimeOffset.UnixEpoch).AgentUsers.Select(user => $"{user.Id} {user.Type}"));
        yield return Join(new ClusterFacts(document, 0).Prerequisites.Select(needed => $"{needed.Key} {Join(needed.Nodes)}"));
        yield return Join(
            from finding in ConfigurationChecks.Check(null, cib, new HostFacts(new PcsConsole.TestAgents()), CheckPolicy.Strict)
            where ids.Contains(finding.Message.ValueOf("id") ?? "")
            select finding.Text);
        yield return Join(
            from view in console.Api.Get<ConfigurationView>("configuration").Objects
            where ids.Contains(view.Id)
            select $"{view.Id} {Join(view.Parameters)} {Join(view.Meta)} {Join(view.Utilization)} {view.Parts.Count}");
        yield return Join(console.Api.Get<ClusterView>("state").Resources.Select(view => $"{view.Id} {view.Kind} {view.State}"));
        yield return $"promotable {console.Api.Read("clones/c")["promotable"]}";
    }

    private static void AssertAlike(string question, string expected, string actual) => Assert.True(
        Spelling().Replace(expected, "${id}") == Spelling().Replace(actual, "${id}"),
        $"{question}:\n{expected}\nwith references:\n{actual}");

    private static string Join<T>(IEnumerable<T> items) => string.Join('\n', items);

    /// <summary>What may differ: where a setting is written, and whether a heading names the agent or the template.</summary>
    [GeneratedRegex(
        @"line \d+(?:: nvpair '\w+'|: nvpair)?|option: id=\S+(?: set=\S+)?|\((?:class|template)=[^)]*\)"
        + @"|pcmk__3_10_upgrade-(?<id>part\d+)[\w-]*",
        RegexOptions.NonBacktracking)]
    private static partial Regex Spelling();
}
