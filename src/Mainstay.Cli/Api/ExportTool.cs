using Mainstay.Cib.Secrets;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay export</c>: prints the file that gives the running configuration.</summary>
internal sealed class ExportTool(Toolbox toolbox) : ITool
{
    private const string Usage = """
        Usage: mainstay export [--mask-secrets]

        Prints the configuration as a file for 'mainstay apply'. The file has the passwords, unless you mask them.

          --mask-secrets  print ****** for passwords; 'apply' then keeps the passwords that the cluster has

        """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var given = OptionReader.Read([Option.Flag("mask-secrets"), new('h', "help")], args);
        if (given.Has("help"))
        {
            context.Out.Write(Usage);
            return 0;
        }

        if (given.Mistake is not null || given.Rest.Count > 0)
        {
            context.Emit(given.Mistake ?? Report.Error(
                "export-takes-no-file", "'export' takes no operand: redirect its output"));
            context.Error.Write(Usage);
            return NativeExit.Usage;
        }

        return ReportText.Guard(context, () => Export(context, given.Has("mask-secrets")));
    }

    private int Export(ToolContext context, bool masksSecrets)
    {
        using IApplyTarget cluster = RemoteCluster.IsChosen(context)
            ? new RemoteCluster(context)
            : new OwnCluster(context, toolbox);
        var text = cluster.Export(masksSecrets).Text;
        context.Out.Write(TextEncoding.Of(context).MarkIfAmbiguous(text));
        if (!masksSecrets && cluster is RemoteCluster && text.Contains(SecretMask.Mask, StringComparison.Ordinal))
        {
            context.Emit(Report.Warning(
                "export-has-masks", "the API masks secrets: this file fits only a cluster that already has them"));
        }

        return 0;
    }
}
