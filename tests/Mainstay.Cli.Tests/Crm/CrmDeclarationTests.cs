using Mainstay.Cli.Commands.Crm;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Tests.Crm;

/// <summary>The example and the effect that each command of crm declares.</summary>
public sealed class CrmDeclarationTests
{
    private const string Definitions = """
        primitive vip IPaddr2 ip=192.0.2.10 op monitor interval=10s
        primitive server Dummy op monitor interval=10s trace_ra=1
        primitive backup Dummy
        primitive disk Dummy
        group storage disk
        primitive db ocf:pacemaker:Stateful
        clone db-clone db meta promotable=true
        primitive cache ocf:pacemaker:Stateful
        primitive power stonith:fence_test ip=192.0.2.1
        role observer read cib
        """;

    private static readonly string[] s_fileLevels =
        ["configure ", "configure assist ", "resource ", "node ", "maintenance ", "options ", "script ", "cibstatus "];

    // These commands need a file of the user, an editor or a real agent.
    private static readonly string[] s_needMore = ["load", "save", "edit", "validate-all"];

    /// <summary>The examples that need more than a CIB file, without those of repeated levels.</summary>
    internal static IEnumerable<string> ExamplesForHosts =>
        from entry in All
        where !IsRepeated(entry.Levels) && entry.Command.Name != "user"
        where !(s_fileLevels.Contains(entry.Levels) && RunsOnFile(entry.Command))
        select $"crm {entry.Levels}{entry.Command.Example}";

    private static IEnumerable<(string Levels, CrmCommand Command)> All =>
        Below("", RootLevel.Entry).Concat(Interpreter.Everywhere.Select(command => ("", command)));

    [Fact]
    public void Every_command_has_an_example_and_an_effect_in_its_help_and_in_the_reference()
    {
        using var crm = new CrmConsole();
        var reference = string.Concat(ManualFiles.Reference().Values);
        Assert.All(All, entry =>
        {
            var (levels, command) = entry;
            var words = ScriptText.Words(command.Example);

            // The example of the withdrawn command shows its successor.
            Assert.Equal(command.Name == "user" ? "acl_target" : command.Name, words.FirstOrDefault());
            Assert.InRange(words.Count - 1, command.Least, command.Most);
            var line = $"crm {levels}{command.Example}";
            var help = crm.Do($"crm help {levels}{command.Name}");
            Assert.EndsWith($"{HelpText.EffectText(command.Effect)}\n\nExample:\n  {line}\n", help);
            if (!IsRepeated(levels)) Assert.Contains($"Example: `{line}`", reference);
        });
    }

    [Fact]
    public void The_examples_that_need_no_cluster_run_and_edit_only_if_they_say_so()
    {
        var runnable = All.Where(entry => s_fileLevels.Contains(entry.Levels) && RunsOnFile(entry.Command)).ToList();
        Assert.True(runnable.Count > 90, $"{runnable.Count}");
        Assert.All(runnable, entry =>
        {
            using var crm = new CrmConsole();
            var file = crm.PathOf("cib.xml");
            File.WriteAllText(file, File.ReadAllText(file).Replace("uname=\"n", "uname=\"node"));
            crm.Do("crm configure", Definitions);
            var before = File.ReadAllText(file);

            crm.Do($"crm {entry.Levels}{entry.Command.Example}");

            var mayEdit = entry.Command.Effect is CrmEffect.EditsDraft or CrmEffect.EditsConfiguration;
            if (!mayEdit) Assert.Equal(before, File.ReadAllText(file));
        });
    }

    // The manual describes these levels only once, at the top.
    private static bool IsRepeated(string levels) =>
        levels.Split(' ') is ["configure", "cib" or "cibstatus" or "history" or "ra", ""];

    private static bool RunsOnFile(CrmCommand command) => command.Name != "user"
        && !s_needMore.Contains(command.Name)
        && command.Effect is not (CrmEffect.ActsOnCluster or CrmEffect.ChangesHosts or CrmEffect.ChangesSecrets);

    private static IEnumerable<(string Levels, CrmCommand Command)> Below(string levels, CrmCommand level) =>
        level.Commands!.Value.SelectMany(command =>
            command.Commands is null ? [(levels, command)] : Below($"{levels}{command.Name} ", command));
}
