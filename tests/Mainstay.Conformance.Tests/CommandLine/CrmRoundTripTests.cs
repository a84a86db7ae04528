using System.Text;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;
using Mainstay.Cli.Commands.Crm;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Cli.Tools;
using Mainstay.CommandLine;
using Mainstay.Operations;
using Mainstay.Operations.Definitions;
using Mainstay.Testing;

namespace Mainstay.Conformance.Tests.CommandLine;

/// <summary>Every valid CIB of the shared cases goes to crm's text and back.</summary>
public sealed class CrmRoundTripTests
{
    [Theory]
    [InlineData("scheduler", 550)]
    [InlineData("crm", 250)]
    [InlineData("pcs", 600)]
    [InlineData("guides", 100)]
    [InlineData("cli", 80)]
    [InlineData("schemas", 40)]
    [InlineData("field", 1)]
    public void The_text_changes_nothing_where_it_came_from_and_means_the_same_in_an_empty_cluster(string folder, int least)
    {
        var (count, differing) = (0, new List<string>());
        using var agents = new ScratchFolder();
        var context = new ToolContext("crm", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain)
        {
            StandIns = [OnlyLinbitDrbd(agents)],
        };
        using var shell = new CrmShell(context, new GivenOptions());
        foreach (var file in Directory.GetFiles(Repository.SharedPath("cases", folder), "*.xml", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            if (CibDocument.Parse(File.ReadAllBytes(file)).Document is not { Configuration: not null } document) continue;

            // Some recordings have left the version out.
            foreach (var counter in (string[])["admin_epoch", "epoch", "num_updates"]) document.Root.SetAttributeValue(counter, 0);
            if (!CibValidator.Conforms(document)) continue;
            count++;
            document.Status?.RemoveNodes();
            try
            {
                if (Difference(shell, document.Xml) is { } difference) differing.Add($"{file}: {difference}");
            }
            catch (CommandFailure failure)
            {
                differing.Add($"{file}: {failure.Message}");
            }
        }

        Assert.True(differing.Count == 0, $"{differing.Count} of {count}:\n{string.Join('\n', differing.Take(12).Select(text => text[..Math.Min(text.Length, 900)]))}");
        Assert.True(count >= least, $"only {count} CIBs");
        TestContext.Current.TestOutputHelper?.WriteLine($"{count} CIBs");
    }

    // Some cases use ocf:heartbeat:drbd. On this host the short name "drbd" means another agent.
    private static AgentOptions OnlyLinbitDrbd(ScratchFolder folder)
    {
        var agent = folder.Write("resource.d/linbit/drbd", "#!/bin/sh\nexit 1\n"u8.ToArray());
        File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        return new AgentOptions { NodeName = "n1", OcfRoot = folder.Path, InitDirectory = folder.Path, FenceDirectories = [] };
    }

    private static string? Difference(CrmShell shell, XDocument cib)
    {
        var before = shell.Draft = new Draft(cib);
        var text = Encoding.UTF8.GetBytes(Selection.Text(shell, Selection.Of(shell, []), TextStyle.ToSave(cib)));
        if (Loaded(cib) is { IsChanged: true } same) return "changed: " + string.Join(' ', same.Changed().Select(CrmObject.Title));
        var empty = new XDocument(cib);
        empty.Root!.Element("configuration")!.Elements().Elements().Remove();
        var (expected, loaded) = (Meanings(before), Loaded(empty));
        var made = Meanings(loaded);
        return expected.SetEquals(made)
            ? CibValidator.Validate(CibDocument.FromRoot(new XElement(loaded.Cib.Root!))).FirstOrDefault(problem => problem.Severity == CibSeverity.Error)?.ToString()
            : $"lost {expected.Except(made).FirstOrDefault()}\n got {made.Except(expected).FirstOrDefault()}";

        Draft Loaded(XDocument start)
        {
            var draft = shell.Draft = new Draft(start);
            new Definitions(shell, draft).Apply(TextCommands.Read(shell, text, "text", isXml: false), isAdding: false, [.. draft.Objects]);
            return draft;
        }
    }

    private static HashSet<string> Meanings(Draft draft) =>
        draft.Objects.Select(element => CrmObject.Word(element) + ObjectSyntax.Meaning(element)).ToHashSet(StringComparer.Ordinal);
}
