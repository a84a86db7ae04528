namespace Mainstay.Cli.Commands.Pcs;

/// <summary>The options of a command line of the pcs grammar, split from its words (spec/cli-pcs.md section 2).</summary>
internal sealed class PcsOptions
{
    private static readonly string[] s_withValue =
    [
        "after", "before", "booth-conf", "booth-key", "bundle", "corosync_conf", "from", "group", "lifetime", "name", "output-format",
        "request-timeout", "show-as", "to", "token",
    ];

    private static readonly string[] s_flags =
    [
        "agent-validation", "all", "autodelete", "brief", "checksum", "clone", "config", "debug", "defaults", "disabled", "dry-run",
        "enable", "expired", "force", "full", "future", "help", "hide-inactive", "interactive", "local", "master", "monitor",
        "no-cluster-uuid", "no-default-ops", "no-expire-check", "no-keys-sync", "no-stop", "no-strict", "no-watchdog-validation", "nodesc",
        "off", "overwrite", "promoted", "quiet", "safe", "show-secrets", "simulate", "skip-offline", "start", "strict", "version", "watch",
        "without-watchdog", "yes",
    ];

    private static readonly Option[] s_known =
    [
        .. s_withValue.Select(name => Option.Valued(name)), .. s_flags.Select(name => Option.Flag(name)),
        Option.Valued("wait") with { IsOptional = true }, Option.Valued("", 'f'), Option.Valued("", 'u'), Option.Valued("", 'p'),
        new('h', "", AliasOf: "help"), new('V', "", AliasOf: "full"),
    ];

    // Understood by every command; a command's own options are listed with it.
    private static readonly string[] s_everywhere =
        ["f", "corosync_conf", "force", "skip-offline", "debug", "help", "version", "request-timeout", "yes", "future", "full"];

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    private PcsOptions()
    {
    }

    /// <summary>The words that are no options, in order.</summary>
    public List<string> Words { get; } = [];

    /// <summary>File of <c>-f</c>.</summary>
    public string? CibFile => this["f"];

    /// <summary>Checks that may be overridden are.</summary>
    public bool Force => Has("force");

    /// <summary>The value of an option; <see langword="null"/> where it was not given, empty for a flag.</summary>
    public string? this[string name] => _values.GetValueOrDefault(name);

    /// <summary>The options as they can be typed again.</summary>
    public IEnumerable<string> Typed => _values.Select(option => Dashed(option.Key) + (option.Value.Length > 0 ? "=" + option.Value : ""));

    /// <summary>Whether the option was given.</summary>
    public bool Has(string name) => _values.ContainsKey(name);

    /// <summary>Splits a command line.</summary>
    /// <exception cref="CommandFailure">An option is unknown, lacks its value, or was given twice.</exception>
    public static PcsOptions Parse(IReadOnlyList<string> args)
    {
        var result = new PcsOptions();
        var given = OptionReader.Read(s_known, args, new PcsDialect());
        foreach (var (name, value) in given.Given)
        {
            if (!result._values.TryAdd(name, value)) throw new CommandFailure($"{Dashed(name)} can only be used once");
        }

        result.Words.AddRange(given.Rest);
        return given.Error is null ? result : throw new CommandFailure(given.Error);
    }

    /// <summary>Refuses options that the command does not know.</summary>
    /// <param name="known">Names that the command knows, separated by blanks.</param>
    public void CheckAgainst(string known)
    {
        var allowed = known.Split(' ', StringSplitOptions.RemoveEmptyEntries).Concat(s_everywhere).ToHashSet(StringComparer.Ordinal);
        var unknown = _values.Keys.Where(k => !allowed.Contains(k)).Order(StringComparer.Ordinal).ToList();
        if (unknown.Count > 0)
        {
            throw new CommandFailure(
                $"Specified option{(unknown.Count > 1 ? "s" : "")} {string.Join(", ", unknown.Select(Dashed))} "
                + $"{(unknown.Count > 1 ? "are" : "is")} not supported in this command");
        }
    }

    /// <summary>Refuses options that the command knows but cannot use together with others.</summary>
    public void CheckExclusive(params string[] names)
    {
        var given = names.Where(Has).ToList();
        if (given.Count > 1)
        {
            throw new CommandFailure($"Only one of {string.Join(", ", given.Select(Dashed))} can be used");
        }
    }

    /// <summary>The option as the user types it.</summary>
    public static string Dashed(string name) => name.Length == 1 ? "-" + name : "--" + name;
}
