using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>The arguments of a crm command that works on hosts. It takes the same options as its pcs twin.</summary>
internal sealed class HostArguments
{
    private static readonly Option[] s_common =
    [
        Option.Flag("force"), Option.Flag("skip-offline"), Option.Flag("debug"), Option.Flag("yes"),
        Option.Flag("full"), Option.Valued("request-timeout"),

        // Earlier releases accepted these options, which have no effect here.
        Option.Flag("future"), Option.Valued("corosync_conf"), new('V', "", AliasOf: "full"),
    ];

    /// <summary>Splits the arguments into the common options, the command's own, and operands.</summary>
    public HostArguments(IReadOnlyList<string> args, params Option[] own)
    {
        Given = OptionReader.Read([.. s_common, .. own], args, new Dialect());
        if (Given.Mistake is { } mistake) throw new UsageMistake(mistake.Message);
    }

    /// <summary>The options and operands.</summary>
    public GivenOptions Given { get; }

    /// <summary>The options as a node agent takes them.</summary>
    public IEnumerable<string> RelayedOptions =>
        Given.Given.Select(option => option.Value.Length > 0 ? $"--{option.Name}={option.Value}" : $"--{option.Name}");

    /// <summary>Returns what the options mean for the operation.</summary>
    public HostOptions ToHostOptions() => new()
    {
        Force = Given.Has("force"),
        SkipOffline = Given.Has("skip-offline"),
        ReportsCalls = Given.Has("debug"),
        RequestTimeout = LimitWords.RequestTimeout(Given["request-timeout"]),
    };

    // In "--wait node1", the second word is a node.
    private sealed class Dialect : OptionDialect
    {
        public override bool TakesOptionalValueFromNextWord => false;
    }
}
