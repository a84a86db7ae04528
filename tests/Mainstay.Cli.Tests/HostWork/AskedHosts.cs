using System.Text.RegularExpressions;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>The nodes n1 to n3, for which one recording agent answers. The host that asks is none of them, so nothing stops it.</summary>
internal sealed class AskedHosts : IDisposable
{
    private readonly ScratchFolder _folder = new();

    public AskedHosts()
    {
        Paths = new HostPaths(Path.Combine(_folder.Path, "corosync.conf"), Path.Combine(_folder.Path, "state"), _folder.Path, "desk");
        var nodes = Enumerable.Range(1, 3).Select(id => $"node {{\n ring0_addr: 127.0.0.{id}\n name: n{id}\n nodeid: {id}\n}}\n");
        var conf = $"totem {{\n cluster_name: c\n transport: knet\n}}\nnodelist {{\n{string.Concat(nodes)}}}\n";
        File.WriteAllText(Paths.CorosyncConf, conf);
        Agent.Answers["get_corosync_conf"] = conf;
        new KnownHosts(Paths.AgentDir).Change([Agent.As("n1"), Agent.As("n2"), Agent.As("n3")]);
    }

    public RecordingAgent Agent { get; } = new();

    public HostPaths Paths { get; }

    public TimeProvider Clock { get; init; } = TimeProvider.System;

    public bool HasStopped => Agent.Calls.Any(call => call.StartsWith("/remote/cluster_stop", StringComparison.Ordinal));

    /// <summary>The part of each call that matches a pattern, in the order of the calls.</summary>
    public IEnumerable<string> Calls(string pattern) =>
        Agent.Calls.Select(call => Regex.Match(call, pattern)).Where(match => match.Success).Select(match => match.Value);

    public ToolContext Context(string program, TextWriter text)
    {
        var environment = Paths.Variables.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);
        environment["HOME"] = _folder.Path;
        return new ToolContext(program, text, text, TextReader.Null, environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            Clock = Clock,
        };
    }

    public string Run(string line, int exitCode)
    {
        var words = line.Split(' ');
        using var text = new StringWriter();
        var code = ToolRegistry.Run(Context(words[0], text), words[1..]);
        Assert.True(code == exitCode, $"{line}: exit code {code}: {text}");
        return text.ToString();
    }

    public void Dispose()
    {
        Agent.Dispose();
        _folder.Dispose();
    }
}
