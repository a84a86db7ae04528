using Mainstay.Web.Parts;

namespace Mainstay.Web.Forms;

/// <summary>Something that a button offers to do.</summary>
/// <param name="Text">The name of the act.</param>
/// <param name="Subject">The node or resource that it acts on.</param>
/// <param name="Scope">The scope without which the button is not shown.</param>
/// <param name="Open">Opens its dialog.</param>
public sealed record Offer(string Text, string? Subject, string Scope, Func<Task> Open)
{
    public bool IsDangerous { get; init; }
}

/// <summary>The buttons for a node or a resource.</summary>
public sealed partial class Offers(Visitor visitor)
{
    private ClusterView State => visitor.Feed.State;

    private HostForms Hosts => new(visitor.Words, State);

    private ResourceForms Resources => new(visitor.Words, State);

    private FileForms Files => new(visitor.Words, State);

    /// <summary>All acts on a node. Those that fit its state come first.</summary>
    public IEnumerable<Offer> For(MemberView node)
    {
        var name = node.Name;
        var fencing = Command(T("Fence"), "stonith fence", name, ApiScopes.Fence, isDangerous: true);
        if (node.State == "unclean")
        {
            yield return fencing;
            yield return ConfirmOff(name) ?? Explain("nodes", name);
        }

        // The cluster's daemons do not run on a remote or guest node, so only a member is started and stopped.
        var canStart = !node.IsRemote && (node.State == "pending" || !node.IsUp);
        if (canStart) yield return Command(T("Start"), "cluster start", name);
        if (node.IsInMaintenance) yield return Command(T("End maintenance"), "node unmaintenance", name);
        yield return Standby(node);
        if (node.State == "online") yield return WhatIfLost(name);
        if (!node.IsInMaintenance) yield return Command(T("Maintenance"), "node maintenance", name);
        if (node is { State: "online", IsRemote: false })
        {
            yield return Command(T("Stop"), "cluster stop", name, isDangerous: true);
        }

        if (node.State != "unclean") yield return fencing;
        if (node.State == "offline" && ConfirmOff(name) is { } confirmation) yield return confirmation;
        if (!node.IsRemote && name != State.Node)
        {
            var replacement = new GuidedForms(visitor.Words, State).ReplaceNode(name);
            yield return Form(T("Replace with another host"), name, ApiScopes.Hosts, replacement);
        }

        yield return Form(T("Remove from the cluster"), name, ApiScopes.Hosts, Hosts.RemoveNode(node));
    }

    /// <summary>All acts on a resource. Those that fit its state come first.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="hasFailed">Whether the cluster remembers a failure of it or of a member.</param>
    public IEnumerable<Offer> For(ResourceView resource, bool hasFailed)
    {
        Offer Verb(string text, string verb) =>
            Form(text, resource.Id, ApiScopes.Operate, Resources.Command(text, verb, [resource]));
        var isService = resource.Kind != "fence-device";
        var runs = resource.Nodes.Count > 0;
        if (hasFailed) yield return CleanUp(resource.Id);
        if (isService && !resource.IsManaged) yield return Verb(T("Manage"), "manage");
        if (resource.State == "disabled") yield return Verb(T("Start"), "enable");
        if (runs && resource is { Parent: null, Kind: not ("fence-device" or "clone") })
        {
            yield return Form(T("Move"), resource.Id, ApiScopes.Operate, Resources.Move(resource));
        }

        if (runs && isService) yield return Verb(T("Restart"), "restart");
        if (!hasFailed) yield return CleanUp(resource.Id);
        if (resource.State != "disabled") yield return Verb(T("Stop"), "disable");

        // A resource can be disabled and still run, for example while it is unmanaged.
        var isPlainlyRunning = resource is { State: "started", IsManaged: true };
        if (resource.State != "disabled" && !isPlainlyRunning) yield return Verb(T("Start"), "enable");
        if (isService)
        {
            yield return Form(T("Ban"), resource.Id, ApiScopes.Operate, Resources.Ban(resource));
            yield return Verb(T("Clear moves"), "clear");
            if (resource.IsManaged) yield return Verb(T("Unmanage"), "unmanage");
        }

        if (resource.Parent is null && Files.Services.Contains(resource.Id))
        {
            yield return SyncFiles(resource.Id);
            yield return Form(T("Show the files"), resource.Id, ApiScopes.Hosts, Files.List(resource.Id));
        }

        foreach (var offer in Reshapings(resource)) yield return offer;
    }

    public Offer Standby(MemberView node) => node.IsStandby
        ? Command(T("End standby"), "node unstandby", node.Name)
        : Command(T("Standby"), "node standby", node.Name);

    public Offer WhatIfLost(string node) => new(T("What if it dies?"), node, ApiScopes.Read, () =>
        visitor.OpenAsync<WhatIf>(T("What if {0} dies?", node), (nameof(WhatIf.Node), node)));

    public Offer Explain(string kind, string name) =>
        new(T("Why"), name, ApiScopes.Read, () => Why.OpenAsync(visitor, kind, name));

    private IEnumerable<Offer> Reshapings(ResourceView resource)
    {
        var id = resource.Id;
        Offer Dissolve(string text) => Form(text, id, ApiScopes.Configure, ResourceForms.Dissolve(text, resource));
        if (resource is { Kind: "primitive" or "group", Parent: null })
        {
            yield return Editor(T("Clone"), id, editors => editors.NewCloneAsync(resource));
        }

        if (resource.Kind == "primitive")
        {
            yield return Editor(T("Make a copy"), id, editors => editors.NewResourceAsync(id));
        }

        if (resource.Kind is "primitive" or "fence-device")
        {
            var secret = Editor(T("Keep a value as a secret"), id, editors => editors.KeepSecretAsync(resource));
            yield return secret with { Scope = ApiScopes.Hosts };
        }

        yield return Form(T("Rename"), id, ApiScopes.Hosts, Resources.Rename(resource));
        if (resource is { Kind: "group", Parent: null }) yield return Dissolve(T("Ungroup"));
        if (resource.Kind is "clone" or "promotable") yield return Dissolve(T("Unclone"));
        yield return Form(T("Delete"), id, ApiScopes.Configure, Resources.Delete([resource]));
    }

    // To confirm that a running node is off would let its services run twice.
    private Offer? ConfirmOff(string node) => Find(node) is { IsUp: false }
        ? Form(T("Confirm that it is off"), node, ApiScopes.Fence, Hosts.Confirm(node))
        : null;

    private Offer ContinueWithoutQuorum()
    {
        var present = State.Nodes.Where(node => node is { IsUp: true, IsRemote: false }).Select(node => node.Name);
        var text = T("Continue with {0} alone", visitor.Words.Names(present));
        return Editor(text, null, _ => ReadVotesAsync()) with { Scope = ApiScopes.Hosts, IsDangerous = true };
    }

    private async Task<ChangeForm> ReadVotesAsync()
    {
        var shown = await visitor.Feed.Api.GetAsync<NetworkView>("/network");
        return Hosts.ContinueWithoutQuorum(shown) with { Recheck = RequireSameVotersAsync };

        // The user vouches only for the nodes that were missing when the dialog opened.
        async Task RequireSameVotersAsync()
        {
            var present = await visitor.Feed.Api.GetAsync<NetworkView>("/network");
            if (!present.HasQuorum && present.Voters.ToHashSet().SetEquals(shown.Voters)) return;
            var reason = T("The votes have changed meanwhile. Nothing was applied. Close this dialog, and look again.");
            throw new ApiException(ApiCodes.InvalidRequest, reason);
        }
    }

    private Offer CleanUp(string resource, bool followsFailedStop = false)
    {
        var form = ChangeForm.Of($"{T("Clean up")}: {resource}", ChangeStep.Of("resource cleanup", resource));
        var risk = followsFailedStop ? Resources.RiskOfSecondCopy([resource]) : Resources.RiskOfCleanUp([resource]);
        return Form(T("Clean up"), resource, ApiScopes.Operate, form.Risking(risk));
    }

    private Offer SyncFiles(string service) => Form(T("Sync the files"), service, ApiScopes.Hosts, Files.Sync(service));

    private Offer TestDevice(string device) =>
        Query(T("Test the device"), device, ApiScopes.Fence, ChangeStep.Of("stonith test", device));

    private Offer AddDevice() =>
        Form(T("Add a fence device"), null, ApiScopes.Configure, new FencingForms(visitor.Words, State).Device());

    private Offer Drill(string? node)
    {
        var form = new RoutineForms(visitor.Words, State).FencingDrill().With(("node", node));
        return Form(form.Title, node, ApiScopes.Hosts, form);
    }

    // A drill works only on members.
    private bool HasUnprovenMember() =>
        State.Health?.Fencing.Any(node => node.ProvenAt is null && Find(node.Node) is { IsRemote: false }) == true;

    private MemberView? Find(string name) => State.Nodes.FirstOrDefault(node => node.Name == name);

    private Offer Command(
        string text, string command, string subject, string scope = ApiScopes.Operate, bool isDangerous = false)
    {
        var form = ChangeForm.Of($"{text}: {subject}", ChangeStep.Of(command, subject));
        return Form(text, subject, scope, form with { IsDangerous = isDangerous });
    }

    private Offer OnAllNodes(string text, string command, string scope) =>
        Form(text, null, scope, ChangeForm.Of(text, ChangeStep.Of(command).With("all")));

    private Offer Query(string text, string? subject, string scope, ChangeStep step) =>
        Form(text, subject, scope, ChangeForm.Of(text, step) with { RunsAtOnce = true });

    private Offer Form(string text, string? subject, string scope, ChangeForm form) =>
        new(text, subject, scope, () => visitor.OfferAsync(form)) { IsDangerous = form.IsDangerous };

    private Offer Editor(string text, string? subject, Func<Editors, Task<ChangeForm>> make) =>
        new(text, subject, ApiScopes.Configure, () => visitor.EditAsync(make));

    private string T(string text, params object?[] values) => visitor.Words.T(text, values);
}
