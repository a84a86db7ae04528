using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.References;

/// <summary>Runs tools on a file with given resources. The agent <c>fence_mock</c> fails unless it knows the account.</summary>
internal sealed class ReferenceConsole : IDisposable
{
    private readonly AgentOptions _options;

    public ReferenceConsole(XElement resources)
    {
        var folder = Path.GetDirectoryName(Api.CibPath)!;
        _options = new AgentOptions { NodeName = "n1", FenceDirectories = [folder] };
        var agent = Path.Combine(folder, "fence_mock");
        File.WriteAllText(agent, """
            #!/bin/sh
            case $(cat) in
            *action=metadata*) echo "<resource-agent name='fence_mock'><parameters/>
                <actions><action name='status'/></actions></resource-agent>" ;;
            *account=a*) ;;
            *account=s3cret*) echo "n1 s3cret" ;;
            *) exit 1 ;;
            esac
            """);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        var cib = Cib;
        cib.Descendants("resources").Single().ReplaceWith(resources);
        cib.Descendants("rsc_location").Concat(cib.Descendants("lrm")).Remove();
        cib.Root!.SetAttributeValue("cib-last-written", null);

        // Later schemas do not let a reference rename its value.
        cib.Root.SetAttributeValue("validate-with", "pacemaker-3.9");
        cib.Save(Api.CibPath);
    }

    public ApiConsole Api { get; } = new();

    public XDocument Cib => XDocument.Load(Api.CibPath);

    /// <summary>Returns the exit code on the first line, and then all output.</summary>
    public string Run(string line)
    {
        using var output = new StringWriter();
        var context = new ToolContext("mainstay", output, output, TextReader.Null, Api.Variable, TerminalFacts.Plain)
        {
            StandIns = [Api.Agents, _options],
            Clock = new FixedClock(),
        };
        var code = ToolRegistry.Run(context, line.Split(' '));
        return $"{code}\n{output}".Replace(Api.CibPath, "FILE", StringComparison.Ordinal);
    }

    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public string Do(string line)
    {
        var result = Run(line);
        Assert.True(result.StartsWith("0\n", StringComparison.Ordinal), $"{line}: {result}");
        return result[2..];
    }

    /// <summary>Starts the resources. Only the status is kept, because the simulation also upgrades the schema.</summary>
    public void Settle()
    {
        var cib = Cib;
        Do($"crm_simulate -L -S -O {Api.CibPath}");
        cib.Root!.Element("status")!.ReplaceWith(Cib.Root!.Element("status"));
        cib.Save(Api.CibPath);
    }

    public void Dispose() => Api.Dispose();

    private sealed class FixedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    }
}
