using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Interruptions;

/// <summary>
/// Builds the cluster of a scene. Its service sticks to the source although it prefers the target, so a cluster that forgets the
/// service starts a second copy. Another service runs beside it, and must not be disturbed.
/// </summary>
internal sealed class SceneCluster
{
    public const string Service = "svc";
    public const string Bystander = "side";

    public SceneCluster(Scene scene, EnumerationSettings settings)
    {
        Scene = scene;
        var hasWatchdogs = scene.Fencing == SceneFencing.Watchdog;
        var remotes = new RemoteSetup
        {
            Remotes = scene.Hosts == SceneHosts.Remote ? 2 : 0,
            Guests = scene.Hosts == SceneHosts.Guest ? 2 : 0,
            HasWatchdogs = hasWatchdogs,
        };
        Compose(remotes);
        Cluster = new SimCluster(scene.Members, Configuration(), (int)settings.Seed)
        {
            IsTwoNode = scene.Members == 2 && !hasWatchdogs,
            IsLogging = settings.Trace is not null,
            Trace = settings.Trace,
            Mutation = settings.Mutation,
        };
        if (scene.Members == 2 && hasWatchdogs) Cluster.Ring.Device = new SimQuorumDevice(scene.Members);
        remotes.Equip(Cluster);
        foreach (var host in Cluster.Hosts) host.Agents.KeepsHistory = true;
        Cluster.Nodes.ForEach(node => node.OwnProtocol = settings.Protocol);
        if (scene.Operation == SceneOperation.Promote)
        {
            Cluster.Shared.Add(Service);
            Cluster.Scores = new PromotionScores(Cluster, new Prng(settings.Seed, stream: 4));
            Cluster.Scores.Resources.Add(Service);
        }

        Cluster.Add(new InterruptionChecker(Plans, Cluster.Add(new HostTroubles())));
        Cluster.Add(new HealthyNodeChecker { CountsExcuses = false });
        Cluster.Add(new MigrationChecker());
        Cluster.Add(new SceneChecker(Plans));
        Cluster.Add(Moments);
        Ring.Ordered = Moments.Ordered;
    }

    public Scene Scene { get; }

    public SimCluster Cluster { get; }

    public ServicePlans Plans { get; } = new();

    public MomentRecorder Moments { get; } = new();

    public ModelRing Ring => (ModelRing)Cluster.Ring;

    public SimHost Source => Host(Scene.Source);

    public SimHost Target => Host(Scene.Target);

    public bool IsPromotable => Scene.Operation == SceneOperation.Promote;

    /// <summary>The id that constraints and commands use for the service.</summary>
    public string Top => IsPromotable ? Service + "-clone" : Service;

    /// <summary>The hosts on which the configuration lets the service run.</summary>
    public IEnumerable<SimHost> AllowedHosts => IsConfined ? [Source, Target] : Cluster.Hosts;

    private bool IsConfined => IsPromotable || Scene.Discovery == SceneDiscovery.Exclusive;

    public SimHost Host(string name) => Cluster.FindHost(name) ?? throw new ArgumentException($"there is no host {name}", nameof(name));

    /// <summary>The constraint that draws the service, or its promoted role, to a host.</summary>
    public string Preference(string host, int score)
    {
        var role = IsPromotable ? " role=\"Promoted\"" : "";
        return FormattableString.Invariant($"<rsc_location id=\"prefer-{host}\" rsc=\"{Top}\" node=\"{host}\" score=\"{score}\"{role}/>");
    }

    private void Compose(RemoteSetup remotes)
    {
        if (remotes.HasWatchdogs) Plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
        else Plans.AddDevice(Scene.Members, isUnfencing: false, remotes.RemoteNames);
        remotes.AddHosts(Plans);
        if (Scene.HasRemotes)
        {
            var suffix = Scene.Hosts == SceneHosts.Guest ? "-vm" : "";
            Plans.Locate(Scene.Source + suffix, Scene.SourceMember, "50");
            Plans.Locate(Scene.Target + suffix, "node1", "50");
        }

        if (IsPromotable) Plans.AddPromotable(Service, notifies: false, address: null);
        else if (Scene.Operation == SceneOperation.Migrate) Plans.AddMigratable(Service, nodes: 0);
        else Plans.AddSingle(Service);
        foreach (var host in Scene.HostNames)
        {
            if (host == Scene.Source || host == Scene.Target) Plans.Locate(Top, host, "1", CaseWords.Of(Scene.Discovery));
            else if (IsPromotable) Plans.Locate(Top, host, "-INFINITY");
        }

        Plans.AddSingle(Bystander);
        Plans.Locate(Bystander, Scene.Source, "50");

        // A plan that takes the service for stopped would restart its dependent.
        if (Scene.LosesHistory) Plans.Follow(Bystander, Service);
    }

    private string Configuration()
    {
        const string stickiness = "<rsc_defaults><meta_attributes id=\"defaults\">"
            + "<nvpair id=\"defaults-stickiness\" name=\"resource-stickiness\" value=\"100\"/></meta_attributes></rsc_defaults>";
        var preferences = Preference(Scene.Source, 500) + (IsPromotable ? "" : Preference(Scene.Target, 50));
        return Plans.ToXml(Scene.Members).Replace("</constraints>", $"{preferences}</constraints>{stickiness}", StringComparison.Ordinal);
    }
}
