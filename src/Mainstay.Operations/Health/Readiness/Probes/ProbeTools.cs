using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using Mainstay.Agents;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>What the checks of all services on a host share. It is thread-safe.</summary>
internal sealed class ProbeTools(
    OperationContext context, IReadOnlyList<Provision> provisions, AgentRuntime runtime, CancellationToken ended)
{
    private const long DigestedBytesMax = 32 << 20;
    private const long TextBytesMax = 1 << 20;

    private readonly ConcurrentDictionary<string, string> _digests = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Lazy<HostProgram>> _runs = new(StringComparer.Ordinal);
    private readonly ILookup<(ProvisionKind, string), string> _providers =
        provisions.ToLookup(provision => (provision.Kind, provision.Name), provision => provision.Resource);

    /// <summary>The folders in which agents and systemd look for programs.</summary>
    public static IReadOnlyList<string> ProgramFolders { get; } =
        ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

    public OperationContext Context => context;

    public AgentRuntime Runtime => runtime;

    public CancellationToken Ended => ended;

    public HostPaths Paths { get; } = HostPaths.Of(context.Environment);

    /// <summary>Whether a resource of the cluster may mount a file system on this host.</summary>
    public bool HasClusterStorage { get; } = provisions.Any(provision => provision.Kind == ProvisionKind.Path);

    /// <summary>The other hosts that answer for the addresses of working services. It is null if the request does not ask.</summary>
    public Lazy<ILookup<IPAddress, string>?>? Rivals { get; init; }

    public PathResolver Resolver => field ??= new PathResolver(provisions);

    /// <summary>The MAC addresses of the other hosts that have an address.</summary>
    public List<string> RivalsOf(IPAddress address) => [.. Rivals?.Value?[address] ?? []];

    /// <summary>The line of a program's output that names its failure. Passwords in it are masked.</summary>
    public static Message ReasonOf(HostProgram result) =>
        Message.Verbatim(EmbeddedSecrets.HideInSentence(FailureLine.Choose($"{result.Error}\n{result.Output}")));

    /// <summary>The text of a regular file. It is null for a binary or a very large file.</summary>
    public static string? ReadText(string path)
    {
        if (FileStatus.Find(path) is not { IsRegular: true, Size: <= TextBytesMax }) return null;
        var text = File.ReadAllText(path);
        return text.Contains('\0', StringComparison.Ordinal) ? null : text;
    }

    public static string? FindProgram(string name) =>
        ProgramFolders.Select(folder => Path.Join(folder, name)).FirstOrDefault(File.Exists);

    public string? ProviderOf(ProvisionKind kind, string name) => _providers[(kind, name)].FirstOrDefault();

    /// <summary>The digest of a regular file. A very large file is represented by its size.</summary>
    public string DigestOf(string file) => _digests.GetOrAdd(file, static path =>
    {
        using var content = File.OpenRead(path);
        return content.Length > DigestedBytesMax ? $"{content.Length}" : Convert.ToBase64String(SHA256.HashData(content));
    });

    /// <summary>Runs a tool of the system. Equal commands of several services share one result.</summary>
    public HostProgram Run(params string[] command) => RunOnce(command, input: "");

    /// <summary>
    /// Runs a program as the user of its service. In place of root, it runs as a user who can read all files and write
    /// none, because servers create logs and pid files even when they only test their configuration.
    /// </summary>
    public HostProgram RunAs(ServiceUser? user, string[] command, params IReadOnlyList<string> assignments)
    {
        // The variables arrive on the standard input, because every user of the host can read a command line.
        var script = assignments.Count == 0
            ? ""
            : $"{ShellScript.Words(["export", .. assignments])}\n{ShellScript.Words(["exec", .. command])}\n";
        string[] clean = ["env", "-i", "LC_ALL=C", $"PATH={string.Join(':', ProgramFolders)}", .. script.Length == 0 ? command : ["sh"]];
        return RunOnce([.. PrefixOf(user), .. clean], script);
    }

    /// <summary>The letters of test(1) for the rights that the kernel refuses a user. One process tries all three.</summary>
    public string DeniedRights(ServiceUser user, string path) =>
        Run([.. PrefixOf(user), "sh", "-c", """for right in r w x; do test -$right "$1" || echo $right; done""", "sh", path]).Output;

    /// <summary>The words that make a command run as a user.</summary>
    private string[] PrefixOf(ServiceUser? user)
    {
        if (!Environment.IsPrivilegedProcess) return [];
        string[] identity = user is null
            ? [$"--reuid={ServiceUser.Nobody.Id}", $"--regid={ServiceUser.Nobody.Id}", "--clear-groups",
                "--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"]
            : [$"--reuid={user.Id}", $"--regid={user.Groups[0]}", $"--groups={string.Join(',', user.Groups)}"];
        string[] prefix = ["setpriv", "--no-new-privs", .. identity];

        // A host that cannot change the user must not look like one with a broken service.
        Run([.. prefix, "true"]).OrFail("'setpriv'");
        return prefix;
    }

    private HostProgram RunOnce(string[] command, string input) => _runs.GetOrAdd(
        string.Join('\0', command.Append(input)),
        new Lazy<HostProgram>(
            () => HostProgram.Run(command[0], command[1..], input: input, limit: HostProbe.Limit, cancellation: ended))).Value;
}

/// <summary>The user of a service other than root. The first group is the primary one.</summary>
internal sealed record ServiceUser(string Name, uint Id, IReadOnlyList<uint> Groups)
{
    public static ServiceUser Nobody { get; } = new("nobody", 65534, [65534]);
}
