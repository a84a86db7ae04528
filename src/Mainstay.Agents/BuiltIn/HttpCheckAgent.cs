using System.Text;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.BuiltIn;

/// <summary>
/// <c>ocf:mainstay:HttpCheck</c>, which fails while a web server on its node does not answer. <c>mainstay agent-service check</c>
/// makes the request, so that the manager needs no HTTP client.
/// </summary>
internal sealed class HttpCheckAgent : IBuiltInAgent
{
    public string Type => "HttpCheck";

    public string Metadata => """
        <?xml version="1.0"?>
        <resource-agent name="HttpCheck" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">Fails if a web server on this node gives no status below 500 within two thirds of the timeout.
        Name the server's resource in the meta attribute container, so that a failure restarts the server.</longdesc>
          <shortdesc lang="en">Check of a web server</shortdesc>
          <parameters>
            <parameter name="url" required="1">
              <longdesc lang="en">The page to ask for, with http:// or https://. The certificate is not verified.</longdesc>
              <shortdesc lang="en">URL</shortdesc>
              <content type="string" />
            </parameter>
            <parameter name="connect_to">
              <longdesc lang="en">The IP address that stands for the host's name in the URL. The default is loopback.</longdesc>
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
        "start" or "validate-all" when !HasUrl(call) =>
            RunOutcome.Done(OcfExitCode.NotConfigured, "url must begin with http:// or https://, and must not contain a login"),
        "validate-all" => RunOutcome.Done(OcfExitCode.Success),
        "start" or "monitor" => await AskAsync(call, cancellationToken),
        _ => RunOutcome.Done(OcfExitCode.Unimplemented, $"HttpCheck has no action {call.Action}"),
    };

    private static bool HasUrl(BuiltInCall call) =>
        Uri.TryCreate(call.Get("url", ""), UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" };

    private static async Task<RunOutcome> AskAsync(BuiltInCall call, CancellationToken cancellationToken)
    {
        if (call.Runtime.FindMainstayCommand() is not { } command) return Skip(call, "the program mainstay is missing");
        var seconds = Math.Max(1, (int)(call.Timeout.TotalSeconds * 2 / 3));
        var check = call.Runtime.Processes.Start(new ProcessSpec
        {
            Path = command[0],
            Arguments = [.. command.Skip(1), "agent-service", "check", $"--seconds={seconds}", $"--ip={call.Get("connect_to", "")}"],
            Environment = call.Runtime.Environment.Base,

            // A URL can hold a token, which must not appear in the list of processes.
            StandardInput = Encoding.UTF8.GetBytes(call.Get("url", "")),
            EndsWithHost = true,
        });
        await using var killing = cancellationToken.Register(() => check.Signal(NativeMethods.SIGKILL, isAgentOnly: false));
        var exit = await check.Exited.WaitAsync(cancellationToken);
        return exit.ExitStatus switch
        {
            0 => RunOutcome.Done(OcfExitCode.Success),
            OcfExitCode.NotRunning => RunOutcome.Done(OcfExitCode.Generic, $"the server fails: {exit.StandardOutput.Trim()}"),
            _ => Skip(call, exit.SpawnError == 0 ? exit.StandardError.Trim() : SpawnFailure.Describe(exit.SpawnError)),
        };
    }

    /// <summary>A check that cannot run says nothing about the server, so it must not restart it.</summary>
    private static RunOutcome Skip(BuiltInCall call, string reason)
    {
        call.Runtime.Log(AgentLogLevel.Warning, call.ResourceId, $"it is unknown whether the server answers: {reason}");
        return RunOutcome.Done(OcfExitCode.Success);
    }
}
