using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;

namespace Mainstay.Operations.Sessions;

/// <summary>What a request works with: its caller, and the cluster as that user may see it.</summary>
public sealed class ApiSession
{
    private readonly string? _user;

    /// <summary>Creates the session.</summary>
    /// <param name="context">Supplies the environment, the clock and the stand-ins.</param>
    /// <param name="commands">The commands that changes consist of.</param>
    /// <param name="user">The caller; null for the user who runs this process.</param>
    /// <param name="scopes">What the caller may do.</param>
    public ApiSession(OperationContext context, IChangeCommands commands, string? user, IReadOnlyList<string> scopes)
    {
        Commands = commands;
        Scopes = scopes;
        _user = user == HostPermissions.Superuser ? null : user;

        // The user is not put into the process's environment, because daemons that a command starts would inherit it.
        Context = new ApiContext(name => name == "CIB_user" && user is not null ? _user : context.Environment(name))
        {
            StandIns = context.StandIns,
            Clock = context.Clock,
        };
    }

    /// <summary>The context of the session's operations.</summary>
    public OperationContext Context { get; }

    /// <summary>The commands that changes consist of.</summary>
    public IChangeCommands Commands { get; }

    /// <summary>What the caller may do.</summary>
    public IReadOnlyList<string> Scopes { get; }

    /// <summary>Whether the caller may read passwords.</summary>
    public bool SeesSecrets => MayConfigure;

    /// <summary>Whether the caller has the scope <c>configure</c>.</summary>
    public bool MayConfigure => Scopes.Contains(ApiScopes.Configure, StringComparer.Ordinal);

    /// <summary>The agents of this host.</summary>
    public KnownAgents Agents => field ??= new(InstalledAgents.Open(Context), address => RingOwners.Find(Context, address));

    /// <summary>The files of this host.</summary>
    public HostPaths Paths => field ??= HostPaths.Of(Context.Environment);

    /// <summary>The source of the CIB.</summary>
    public CibSource Source => CibSource.Of(Context);

    /// <summary>The past that this node has recorded.</summary>
    public RecordedPast Recording => field ??= new RecordedPast(this);

    /// <summary>The time, in milliseconds since 1970.</summary>
    public long Now => Context.Now.ToUnixTimeMilliseconds();

    /// <summary>The configuration on this node's disk.</summary>
    public CibDocument? Stored => CibLoad.StoredOn(Paths);

    /// <summary>Whether access control lists limit the user. If the node cannot read its CIB, they do.</summary>
    public bool IsUnderAcls => UserAcls.ApplyTo(Context, _user);

    /// <summary>A session with the same scopes that no access control list limits.</summary>
    public ApiSession Unlimited => _user is null ? this : new(Context, Commands, HostPermissions.Superuser, Scopes);

    /// <summary>The part of a CIB's version that only changes of the configuration raise.</summary>
    public static string VersionOf(XElement root) =>
        $"{root.Attribute("admin_epoch")?.Value ?? "0"}.{root.Attribute("epoch")?.Value ?? "0"}";

    /// <summary>Refuses work that the manager cannot check against the access control lists.</summary>
    public void DemandNoAcls(Message what)
    {
        if (!IsUnderAcls) return;
        throw new ApiException(ApiCodes.AclDenied, Message.Of(
            "api-superuser-only-under-acls",
            $"while access control lists are on, {what:what} is allowed for {HostPermissions.Superuser:user} only"));
    }

    /// <summary>The CIB at a moment, or the present CIB if the moment is null.</summary>
    public CibMoment CibAt(string? moment) =>
        moment is null ? new CibMoment(Source.ReadForPlanning(), Now, []) : Recording.At(moment);

    /// <summary>Like <see cref="CibAt"/>, for a caller that plans.</summary>
    public CibMoment PredictionCibAt(string? moment) =>
        moment is null ? new CibMoment(Source.ReadForPrediction(), Now, []) : Recording.At(moment);

    /// <summary>The context in which a command runs for the caller, on a draft or else on the cluster.</summary>
    public OperationContext CommandContext(DraftCib? draft)
    {
        var context = new ApiContext(Context.Environment)
        {
            StandIns = MayConfigure ? Context.StandIns : [new FencingRights(Context.Clock), .. Context.StandIns],
            Clock = Context.Clock,
            HidesSecrets = !SeesSecrets,
        };
        return draft?.For(context) ?? context;
    }
}
