using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>One short call to all other members at once, for which somebody waits: a host that is off must not hold it up.</summary>
internal static class MemberCalls
{
    private static readonly TimeSpan s_connectLimit = TimeSpan.FromSeconds(3);

    // A member that has accepted the connection may be busy, and should still learn of a withdrawn token.
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(6);

    /// <summary>The answer of each, or why there is none.</summary>
    public static (string Node, JsonNode? Answer, string? Failure)[] Ask(HostPaths paths, Func<HostCall> call)
    {
        var calls = (paths.ReadConf()?.NodeNames ?? []).Where(name => name != paths.Name).Select(name => Task.Factory.StartNew(
            () => Ask(paths, name, call()), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        return Task.WhenAll(calls).GetAwaiter().GetResult();
    }

    private static (string Node, JsonNode? Answer, string? Failure) Ask(HostPaths paths, string name, HostCall call)
    {
        try
        {
            var known = new KnownHosts(paths.AgentDir);
            if (known.Find(name) is not { } member) return (name, null, "this host is not authorized there: run 'mainstay cluster auth'");
            using var client = new AgentClient(member, new HostCertificate(paths)) { ConnectLimit = s_connectLimit };
            var answer = JsonReading.Parse(client.Call(call, s_answerLimit), "response");
            known.Pin(name, client.Fingerprint);
            return (name, answer, null);
        }
        catch (HostException error)
        {
            return (name, null, error.Message);
        }
    }
}
