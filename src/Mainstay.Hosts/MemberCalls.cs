using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>One short call to all other members at once, for which somebody waits: a host that is off must not hold it up.</summary>
internal static class MemberCalls
{
    private static readonly TimeSpan s_connectLimit = TimeSpan.FromSeconds(3);

    // A member that has accepted the connection may be busy, and should still learn of a withdrawn token.
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(6);

    /// <summary>The answer of each, or why there is none.</summary>
    public static (string Node, T? Answer, string? Failure)[] Ask<T>(HostPaths paths, Func<PreparedCall<T>> call)
        where T : class
    {
        var calls = (paths.ReadConf()?.NodeNames ?? []).Where(name => name != paths.Name).Select(name => Task.Factory.StartNew(
            () => Ask(paths, name, call()), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        return Task.WhenAll(calls).GetAwaiter().GetResult();
    }

    private static (string Node, T? Answer, string? Failure) Ask<T>(HostPaths paths, string name, PreparedCall<T> call)
        where T : class
    {
        try
        {
            var known = new KnownHosts(paths.AgentDir);
            if (known.Find(name) is not { } member) return (name, null, "this host is not authorized there: run 'mainstay cluster auth'");
            using var client = new AgentClient(member, new HostCertificate(paths)) { ConnectLimit = s_connectLimit };
            var answer = call.ReadAnswer(client.Call(call.Call, s_answerLimit));
            known.Pin(name, client.Fingerprint);
            return (name, answer, null);
        }
        catch (HostException error)
        {
            return (name, null, error.Message);
        }
    }
}
