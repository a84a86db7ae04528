using Mainstay.Cli.Commands.Pcs.OldForms;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>The options of a command line of the pcs grammar, split from its words (spec/cli-pcs.md section 2).</summary>
internal sealed class PcsOptions
{
    private static readonly string[] s_withValue =
    [
        "after", "before", "booth-conf", "booth-key", "bundle", "corosync_conf", "failover-goal", "from", "group", "lifetime", "name",
        "output-format", "request-timeout", "show-as", "spare", "to", "token", "until",
        "address", "data", "login-file", "max-lag", "nodes", "read-address", "replace", "replication",
        "arbiter", "check", "directory", "filesystem", "fstype", "map", "password-file", "remote-shell",
        "file", "forget", "node-file", "remove",
    ];

    private static readonly string[] s_flags =
    [
        "agent-validation", "all", "autodelete", "brief", "checksum", "clone", "config", "debug", "defaults", "disabled", "dry-run",
        "enable", "expired", "force", "full", "future", "help", "hide-inactive", "interactive", "local", "master", "monitor",
        "no-cluster-uuid", "no-default-ops", "no-expire-check", "no-keys-sync", "no-stop", "no-strict", "no-watchdog-validation", "nodesc",
        "off", "overwrite", "promoted", "quiet", "safe", "show-secrets", "simulate", "skip-offline", "start", "strict", "version", "watch",
        "without-watchdog", "yes",
        "fence", "reboot", "return",
        "accept-data-loss", "accept-unsafe-tables", "discard", "no-auto-rebuild", "confirm-stopped", "switch-off",
        "ask-password", "drill", "no-ssh", "preview", "without-fencing",
        "catch-up", "list", "local-data", "no-reload", "restart", "rollback", "sync",
    ];

    // Options of older versions. No command has them: OldSyntax turns them into today's.
    private static readonly string[] s_oldWithValue =
    [
        "addr0", "addr1", "auto_tie_breaker", "cloneopt", "consensus", "device", "encryption", "fail_recv_const",
        "join", "last_man_standing", "last_man_standing_window", "mcast0", "mcast1", "mcastport0", "mcastport1",
        "miss_count_const",
        "node", "rrpmode", "token_coefficient", "transport", "ttl0", "ttl1", "wait_for_all", "watchdog",
    ];

    private static readonly string[] s_oldFlags =
        ["broadcast0", "broadcast1", "groups", "ipv6", "no-check-expired", "remote"];

    private static readonly Option[] s_known =
    [
        .. s_withValue.Select(name => Option.Valued(name)), .. s_flags.Select(name => Option.Flag(name)),
        .. s_oldWithValue.Select(name => Option.Valued(name)), .. s_oldFlags.Select(name => Option.Flag(name)),
        Option.Valued("wait") with { IsOptional = true }, Option.Valued("", 'f'), Option.Valued("", 'u'), Option.Valued("", 'p'),
        new('h', "", AliasOf: "help"), new('V', "", AliasOf: "full"), Option.Flag("return").Alias("failback"),
    ];

    // The commands for volumes have their own table, because their --overwrite takes a value, and that of other commands takes none.
    private static readonly Option[] s_knownForVolumes =
    [
        .. s_known.Where(option => option.Name != "overwrite"),
        .. new[] { "file-in", "link", "mount", "overwrite", "size", "vg", "volume" }.Select(name => Option.Valued(name)),
        Option.Valued("confirm"), Option.Flag("end"), Option.Flag("repair"),
    ];

    // Understood by every command; a command's own options are listed with it.
    private static readonly string[] s_everywhere =
        ["f", "corosync_conf", "force", "skip-offline", "debug", "help", "version", "request-timeout", "yes", "future", "full"];

    private readonly List<KeyValuePair<string, string>> _given;

    /// <summary>A line that is split already.</summary>
    public PcsOptions(IEnumerable<string> words, IEnumerable<KeyValuePair<string, string>> options)
    {
        Words = [.. words];
        _given = [.. options];
    }

    /// <summary>The words that are no options, in order.</summary>
    public List<string> Words { get; }

    /// <summary>The options in order, by their names without dashes. A flag has an empty value.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Given => _given;

    /// <summary>Where <c>--clone</c> or <c>--master</c> stood. In pcs 0.9, the clone's options followed it.</summary>
    public int? WordsBeforeCloneFlag { get; private init; }

    /// <summary>Whether the line was typed in the syntax of an older pcs and has been rewritten.</summary>
    public bool IsRewritten { get; set; }

    /// <summary>Whether the user has been shown today's form of the line.</summary>
    public bool HasShownTodaysForm { get; set; }

    /// <summary>File of <c>-f</c>.</summary>
    public string? CibFile => this["f"];

    /// <summary>Checks that may be overridden are.</summary>
    public bool Force => Has("force");

    /// <summary>The value of an option; <see langword="null"/> where it was not given, empty for a flag.</summary>
    public string? this[string name] => _given.Find(option => option.Key == name).Value;

    /// <summary>The options as they can be typed again.</summary>
    public IEnumerable<string> Typed =>
        _given.Select(option => Dashed(option.Key) + (option.Value.Length > 0 ? "=" + option.Value : ""));

    /// <summary>Whether the option was given.</summary>
    public bool Has(string name) => _given.Exists(option => option.Key == name);

    /// <summary>Gives an option a value.</summary>
    public void Set(string name, string value)
    {
        Remove(name);
        _given.Add(KeyValuePair.Create(name, value));
    }

    /// <summary>Removes an option.</summary>
    /// <returns>Whether it was given.</returns>
    public bool Remove(string name) => _given.RemoveAll(option => option.Key == name) > 0;

    /// <summary>Removes an option.</summary>
    /// <returns>Its values, one for each time that it was given.</returns>
    public string[] Take(string name)
    {
        string[] values = [.. _given.Where(option => option.Key == name).Select(option => option.Value)];
        Remove(name);
        return values;
    }

    /// <summary>Whether an option names a path of a service, and is given once for each. Such a path has no comma.</summary>
    public static bool IsForPaths(string name) => name is "file" or "forget" or "node-file";

    /// <summary>Splits a command line. A line in the syntax of an older pcs comes back in today's.</summary>
    /// <exception cref="CommandFailure">An option is unknown, lacks its value, or was given twice.</exception>
    public static PcsOptions Parse(IReadOnlyList<string> args)
    {
        var given = OptionReader.Read(s_knownForVolumes, args, new PcsDialect());
        var isForVolumes = given.Rest is ["volume" or "protect", ..];
        if (!isForVolumes) given = OptionReader.Read(s_known, args, new PcsDialect());
        List<KeyValuePair<string, string>> options = [];
        foreach (var (name, value) in given.Given)
        {
            // Only the options for files, and the old ones for sbd and clones, are given once for each value.
            var isRepeatable = IsForPaths(name) || name is "device" or "watchdog" or "cloneopt"
                || (isForVolumes && name is "overwrite" or "data");
            if (!isRepeatable && options.Exists(option => option.Key == name))
            {
                throw CommandFailure.Of("pcs-option-twice", $"{Dashed(name):option} can only be used once");
            }

            options.Add(KeyValuePair.Create(name, value));
        }

        if (given.Mistake is { } mistake) throw new CommandFailure(mistake);
        var result = new PcsOptions(given.Rest, options) { WordsBeforeCloneFlag = CountWordsBeforeCloneFlag(args) };
        OldSyntax.Rewrite(result);
        return result;
    }

    /// <summary>Refuses options that the command does not know.</summary>
    /// <param name="known">Names that the command knows.</param>
    public void CheckAgainst(IEnumerable<string> known)
    {
        var allowed = known.Concat(s_everywhere).ToHashSet(StringComparer.Ordinal);
        var unknown = _given.Select(option => option.Key).Except(allowed, StringComparer.Ordinal)
            .Order(StringComparer.Ordinal).ToList();
        if (unknown.Count > 0)
        {
            var plural = unknown.Count > 1 ? "s" : "";
            var verb = unknown.Count > 1 ? "are" : "is";
            throw CommandFailure.Of(
                "pcs-option-of-other-command",
                $"Specified option{plural:_} {string.Join(", ", unknown.Select(Dashed)):options} {verb:_} "
                + $"not supported in this command");
        }
    }

    /// <summary>Refuses options that the command knows but cannot use together with others.</summary>
    public void CheckExclusive(params string[] names)
    {
        var given = names.Where(Has).ToList();
        if (given.Count > 1)
        {
            throw CommandFailure.Of(
                "pcs-options-exclusive",
                $"Only one of {string.Join(", ", given.Select(Dashed)):options} can be used");
        }
    }

    /// <summary>The option as the user types it.</summary>
    public static string Dashed(string name) => name.Length == 1 ? "-" + name : "--" + name;

    private static int? CountWordsBeforeCloneFlag(IReadOnlyList<string> args)
    {
        List<string> before = [.. args.TakeWhile(word => word is not ("--clone" or "--master"))];
        return before.Count < args.Count ? OptionReader.Read(s_known, before, new PcsDialect()).Rest.Count : null;
    }
}
