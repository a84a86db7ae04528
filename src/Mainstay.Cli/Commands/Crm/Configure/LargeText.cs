using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>
/// Looks for a mistake in a large text before its definitions are kept. They take many times the size of their lines.
/// </summary>
internal static class LargeText
{
    private const int UncheckedLength = 256 << 10;
    private const int RememberedCountMax = 100_000;

    /// <summary>The first line that is wrong or repeats a resource. A small text is not checked.</summary>
    public static (ScriptLine Line, CommandFailure Failure)? FindMistake(
        string text, KnownAgents agents, IEnumerable<string> knownNodes)
    {
        if (text.Length <= UncheckedLength) return null;
        var nodes = knownNodes.ToList();
        var syntax = new ObjectSyntax(() => nodes, agents.ProviderOf);
        var resources = new HashSet<string>(StringComparer.Ordinal);
        foreach (var line in ScriptText.Lines(new StringReader(text)))
        {
            try
            {
                var read = syntax.Read(ScriptText.Words(line.Text));
                if (read.Name == "node" && read.Text("uname") is { } name && !nodes.Contains(name)) nodes.Add(name);
                if (!CibTree.IsResource(read) || resources.Count == RememberedCountMax) continue;
                if (!resources.Add(CrmObject.Key(read))) return (line, Definitions.Repeated(read));
            }
            catch (CommandFailure failure)
            {
                return (line, failure);
            }
        }

        return null;
    }
}
