using System.Text;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Client;

namespace Mainstay.Operations.Local;

/// <summary>The CIB of the running manager.</summary>
public sealed class CibLiveSource(OperationContext context, string? user) : CibSource
{
    private readonly string? _user = user ?? context.Environment("CIB_user");
    private readonly ManagerClient _client = LocalManager.ClientFor(context, user);

    /// <summary>The operation that writes a configuration, and a newer schema with it; null for no change.</summary>
    public static CibOperationRequest? RequestFor(XDocument original, XDocument changed)
    {
        var after = CibTree.Configuration(changed);
        var isSame = XNode.DeepEquals(CibTree.Configuration(original), after);
        if (RaisesSchema(original, changed))
        {
            return new CibOperationRequest
            {
                Operation = CibOperation.Patch,
                Xml = PatchWithSchema(original, changed, isSame).ToString(SaveOptions.DisableFormatting),
            };
        }

        if (isSame) return null;
        return new CibOperationRequest
        {
            Operation = CibOperation.Replace,
            Scope = "configuration",
            Xml = after.ToString(SaveOptions.DisableFormatting),
        };
    }

    /// <inheritdoc/>
    public override XDocument Read() =>
        CibXml.Parse(LocalManager.Ask(context, static (client, token) => client.GetCibAsync(null, token)), "the running cluster");

    /// <inheritdoc/>
    public override CibDocument ReadForPlanning() =>
        ParseForPlanning(LocalManager.Ask(context, static (client, token) => client.GetCibAsync(null, token)));

    /// <inheritdoc/>
    public override CibDocument ReadForPrediction() =>
        ParseForPlanning(LocalManager.Ask(context, static (client, token) => client.GetPredictionCibAsync(token)));

    /// <inheritdoc/>
    public override CibLoad LoadForPrediction() => Await(_client.GetPredictionCibAsync(context.Cancellation));

    /// <inheritdoc/>
    public override XDocument WithStatusForPrediction(XDocument cib)
    {
        var others = cib.Root!.Elements().Where(section => section.Name != "status");
        return new XDocument(new XElement("cib", cib.Root.Attributes(), others, ReadForPrediction().Status));
    }

    /// <summary>Reads the CIB without the probes that have found nothing. It is unfit for a plan.</summary>
    public CibDocument ReadBrief() =>
        ParseForPlanning(LocalManager.Ask(context, static (client, token) => client.GetBriefCibAsync(token)));

    /// <inheritdoc/>
    public override void Write(XDocument original, XDocument changed)
    {
        Replace(original, changed, isDryRun: false);

        // The manager keeps the transient attributes apart from the configuration.
        foreach (var (node, name) in TransientSwitches.Removed(original, changed))
        {
            var removal = new AttributeUpdate { Name = name, Node = node, Value = null, Client = context.InvokedName };
            LocalManager.Tell(context, (client, token) => client.SetAttributeAsync(removal, token));
        }
    }

    /// <summary>Has the manager check a change as it would check its write.</summary>
    public void Try(XDocument original, XDocument changed) => Replace(original, changed, isDryRun: true);

    /// <summary>Sends a change in the API's own form; returns its warnings.</summary>
    /// <exception cref="CommandFailure">It was refused.</exception>
    public IEnumerable<Message> Send(CibOperationRequest request) =>
        (LocalManager.Ask(context, (client, token) => client.ApplyAsync(WithAuthor(request), token)).Warnings ?? [])
        .Select(LocalManager.Describe);

    /// <inheritdoc/>
    public override CibLoad Load() => Await(_client.GetCibAsync(cancellationToken: context.Cancellation));

    /// <inheritdoc/>
    public override CibLoad LoadExcerpt(string? resource) => Await(_client.GetCibExcerptAsync(resource, context.Cancellation));

    private CibLoad Await(Task<string> answer)
    {
        try
        {
            var text = answer.GetAwaiter().GetResult();
            return CibLoad.OfParse(CibDocument.Parse(text, "the manager's CIB"));
        }
        catch (ManagerException error)
        {
            var cause = LocalManager.ReasonOf(context, error);
            var reason = ExitCode(error) == NativeExit.Disconnected
                ? Message.Of("cib-load-disconnected", $"Could not connect to the CIB: {cause:reason}")
                : Message.Of("cib-load-refused", $"CIB API call failed: {cause:reason}");
            return new CibLoad(null, ExitCode(error), reason);
        }
    }

    /// <inheritdoc/>
    protected override CibResult Change(CibDocument document, CibRequest request, string? user)
    {
        try
        {
            var result = _client.ApplyAsync(
                WithAuthor(new CibOperationRequest
                {
                    Operation = Enum.Parse<CibOperation>(request.Kind.ToString()),
                    Scope = request.Scope,
                    XPath = request.XPath,
                    Xml = request.Input is null ? null : CibWriter.Print(request.Input, CibPrintStyle.Compact),
                    User = user,
                    AllowCreate = request.AllowCreate,
                    All = request.DeleteAll,
                }),
                context.Cancellation).GetAwaiter().GetResult();
            return new CibResult(CibCode.Ok, document)
            {
                IsChanged = true,
                Problems = [.. (result.Warnings ?? []).Select(WarningOf)],
            };
        }
        catch (ManagerException error)
        {
            return new CibResult((CibCode)ExitCode(error), document) { Reason = LocalManager.ReasonOf(error) };
        }
    }

    private void Replace(XDocument original, XDocument changed, bool isDryRun)
    {
        if (RequestFor(original, changed) is not { } request) return;

        // With remote-node-access=limited, a remote node may replace no other section than that of the nodes.
        if (request.Operation == CibOperation.Replace && NodesIfOnlyChange(original, changed) is { } nodes
            && LocalNode.IsRemoteHost(context))
        {
            request = request with { Scope = "nodes", Xml = nodes.ToString(SaveOptions.DisableFormatting) };
        }

        // The manager refuses where another change came in between: nobody's work is overwritten.
        Send(request with { IfVersion = Version(original), DryRun = isDryRun, Client = context.InvokedName });
    }

    private static XElement? NodesIfOnlyChange(XDocument original, XDocument changed)
    {
        var isRestSame = OtherSections(original).SequenceEqual<XNode>(OtherSections(changed), XNode.EqualityComparer);
        return isRestSame ? CibTree.FindSection(changed, "nodes") : null;

        static IEnumerable<XElement> OtherSections(XDocument cib) =>
            CibTree.Configuration(cib).Elements().Where(section => section.Name != "nodes");
    }

    private CibOperationRequest WithAuthor(CibOperationRequest request)
    {
        request = request with { IsUrgent = AgentCaller.IsUrgent(context) };
        if (context.StandIn<ChangeAuthor>() is not { } author) return request;

        // The user of a request replaces the one of the connection, so the default must never displace a named user.
        var isUserNamed = (request.User ?? _user) is not null;
        return request with { Client = author.Client, User = isUserNamed ? request.User : author.DefaultUser };
    }

    private static CibProblem WarningOf(ManagerProblem warning) =>
        new(CibSeverity.Warning, warning.Message, warning.Element, warning.Id) { Cause = warning.Detail };

    private static bool RaisesSchema(XDocument original, XDocument changed) =>
        CibSchema.Find(original.Root!.Text("validate-with")) is { } old
        && CibSchema.Find(changed.Root!.Text("validate-with")) is { } next && next.CompareTo(old) > 0;

    // A patch changes the schema and the configuration at once. Unlike a whole CIB, it leaves the status alone.
    private static XElement PatchWithSchema(XDocument original, XDocument changed, bool isSameConfiguration)
    {
        var source = new XElement("cib", original.Root!.Attributes(), CibTree.Configuration(original));
        var target = new XElement("cib", original.Root.Attributes(), CibTree.Configuration(changed));
        target.SetAttributeValue("validate-with", changed.Root!.Text("validate-with"));

        // The manager counts the epoch up by itself only for a change of the configuration.
        if (isSameConfiguration) target.SetAttributeValue("epoch", ((long?)source.Attribute("epoch") ?? 0) + 1);
        return CibPatchset.Create(CibDocument.FromRoot(source), CibDocument.FromRoot(target), withVersion: false)!;
    }

    private static int ExitCode(ManagerException error) => error.Error.Code;

    private static string Version(XDocument cib) => string.Join(
        '.',
        new[] { "admin_epoch", "epoch", "num_updates" }.Select(name => cib.Root?.Attribute(name)?.Value ?? "0"));

    private static CibDocument ParseForPlanning(string text) =>
        CibDocument.ParseForPlanning(Encoding.UTF8.GetBytes(text), "the running cluster").DocumentOrThrow();
}
