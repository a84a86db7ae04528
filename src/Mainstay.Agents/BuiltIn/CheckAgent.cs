using System.Text;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.BuiltIn;

/// <summary>
/// The agents that fail while a server on their node does not answer. <c>mainstay agent-service</c> asks the server, so that the
/// manager needs no HTTP client. A command has an agent of its own, so that the right to change a URL gives no shell.
/// </summary>
internal sealed class CheckAgent : IBuiltInAgent
{
    public static CheckAgent Http { get; } = new()
    {
        Type = "HttpCheck",
        Title = "Check of a web server",
        Failure = "a web server on this node gives no status below 500",
        Help = "The page to ask for, with http:// or https://. The certificate is not verified.",
        Rule = "url must begin with http:// or https://, and must not contain a login",
        Accepts = text => UrlOf(text) is { Scheme: "http" or "https" },
    };

    public static CheckAgent Port { get; } = new()
    {
        Type = "PortCheck",
        Title = "Check of a TCP port",
        Failure = "a server on this node takes no connection",
        Help = "tcp://HOST:PORT, or tls://HOST:PORT for a handshake too. The certificate is not verified.",
        Rule = "url must have the form tcp://HOST:PORT or tls://HOST:PORT",
        Accepts = text => UrlOf(text) is { Scheme: "tcp" or "tls", Port: > 0, PathAndQuery: "/" },
    };

    public static CheckAgent Command { get; } = new()
    {
        Type = "CommandCheck",
        Title = "Check by a command",
        Failure = "a shell command does not succeed",
        Parameter = "command",
        Help = "One line for sh. It runs as root. The exit codes 126 and 127 count as no failure.",
        Rule = "command must be one line of text",
        Accepts = text => text.Length > 0 && !text.Contains('\n', StringComparison.Ordinal),
    };

    public required string Type { get; init; }

    public required string Title { get; init; }

    public required string Failure { get; init; }

    public string Parameter { get; init; } = "url";

    public required string Help { get; init; }

    public required string Rule { get; init; }

    public required Func<string, bool> Accepts { get; init; }

    private string AddressHelp => this == Command
        ? "The IP address that the command gets as MAINSTAY_ADDRESS."
        : "The IP address that stands for the host's name in the URL.";

    public string Metadata => $"""
        <?xml version="1.0"?>
        <resource-agent name="{Type}" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">Fails if {Failure} within two thirds of the timeout.
        Name the server's resource in the meta attribute container, so that a failure restarts the server.</longdesc>
          <shortdesc lang="en">{Title}</shortdesc>
          <parameters>
            <parameter name="{Parameter}" required="1">
              <longdesc lang="en">{Help}</longdesc>
              <shortdesc lang="en">{(this == Command ? "Command" : "URL")}</shortdesc>
              <content type="string" />
            </parameter>
            <parameter name="connect_to">
              <longdesc lang="en">{AddressHelp} The default is loopback.</longdesc>
              <shortdesc lang="en">Address of the server</shortdesc>
              <content type="string" default="" />
            </parameter>
          </parameters>
          <actions>
            <action name="start" timeout="180s" />
            <action name="stop" timeout="20s" />
            <action name="monitor" timeout="30s" interval="10s" depth="0" />
            <action name="validate-all" timeout="20s" />
            <action name="meta-data" timeout="5s" />
          </actions>
        </resource-agent>
        """;

    public async Task<RunOutcome> RunAsync(BuiltInCall call, CancellationToken cancellationToken) => call.Action switch
    {
        // The check has no state, so a probe finds it stopped. Its next start does not touch the server.
        "monitor" when !call.IsRecurring => RunOutcome.Done(OcfExitCode.NotRunning),
        "stop" => RunOutcome.Done(OcfExitCode.Success),
        "start" or "validate-all" when !Accepts(call.Get(Parameter, "")) => RunOutcome.Done(OcfExitCode.NotConfigured, Rule),
        "validate-all" => RunOutcome.Done(OcfExitCode.Success),
        "start" or "monitor" => await AskAsync(call, cancellationToken),
        _ => RunOutcome.Done(OcfExitCode.Unimplemented, $"{Type} has no action {call.Action}"),
    };

    private static Uri? UrlOf(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.UserInfo.Length == 0 ? url : null;

    private async Task<RunOutcome> AskAsync(BuiltInCall call, CancellationToken cancellationToken)
    {
        if (call.Runtime.FindMainstayCommand() is not { } command) return Skip(call, "the program mainstay is missing");
        var seconds = Math.Max(1, (int)(call.Timeout.TotalSeconds * 2 / 3));
        var verb = this == Command ? "run" : "check";
        var check = call.Runtime.Processes.Start(new ProcessSpec
        {
            Path = command[0],
            Arguments = [.. command.Skip(1), "agent-service", verb, $"--seconds={seconds}", $"--ip={call.Get("connect_to", "")}"],
            Environment = call.Runtime.Environment.Base,

            // A URL can hold a token, which must not appear in the list of processes.
            StandardInput = Encoding.UTF8.GetBytes(call.Get(Parameter, "")),
            EndsWithHost = true,
        });
        await using var killing = cancellationToken.Register(() => check.Signal(NativeMethods.SIGKILL, isAgentOnly: false));
        if (await EndsBeforeAsync(call, check.Exited, cancellationToken))
        {
            check.Signal(NativeMethods.SIGKILL, isAgentOnly: false);
            return Skip(call, "its unit has failed, and the cluster recovers it");
        }

        var exit = await check.Exited.WaitAsync(cancellationToken);
        return exit.ExitStatus switch
        {
            0 => RunOutcome.Done(OcfExitCode.Success),
            OcfExitCode.NotRunning => RunOutcome.Done(OcfExitCode.Generic, $"the server fails: {exit.StandardOutput.Trim()}"),
            _ => Skip(call, exit.SpawnError == 0 ? exit.StandardError.Trim() : SpawnFailure.Describe(exit.SpawnError)),
        };
    }

    /// <summary>Whether the server's unit fails first. Its recovery would otherwise wait behind this action.</summary>
    private static async Task<bool> EndsBeforeAsync(BuiltInCall call, Task check, CancellationToken cancellationToken)
    {
        if (call.Get("CRM_meta_container", "") is not { Length: > 0 } server) return false;
        while (await Task.WhenAny(check, Task.Delay(TimeSpan.FromSeconds(1), call.Runtime.Time, cancellationToken)) != check)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (call.Runtime.Systemd.LifeOf(server).HasEnded) return true;
        }

        return false;
    }

    /// <summary>A check that cannot run says nothing about the server, so it must not restart it.</summary>
    private static RunOutcome Skip(BuiltInCall call, string reason)
    {
        call.Runtime.Log(AgentLogLevel.Warning, call.ResourceId, $"it is unknown whether the server answers: {reason}");
        return RunOutcome.Done(OcfExitCode.Success);
    }
}
