using System.Net;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Collects the observations for one service, and checks users and addresses.</summary>
internal sealed class ServiceCheck(ProbeTools tools, ServiceQuestion question)
{
    private const int ObservationsMax = 5000;

    private readonly OrderedDictionary<(ObservationKind, string), HostObservation> _observations = [];
    private readonly HashSet<string> _visited = new(StringComparer.Ordinal);

    public ProbeTools Tools => tools;

    public ServiceQuestion Question => question;

    public List<ServicePort> Ports { get; } = [];

    /// <summary>The paths that systemd or an earlier command of the unit creates.</summary>
    public List<string> Created { get; } = [];

    /// <summary>Whether the service would create a file in a folder in which everybody can.</summary>
    public bool HasOutputInPublicFolder { get; set; }

    /// <inheritdoc cref="ServiceAnswer.ShowsCrash"/>
    public bool? ShowsCrash { get; set; }

    /// <inheritdoc cref="ServiceAnswer.Insight"/>
    public UnitInsight? Insight { get; set; }

    public ServiceAnswer Answer() => new([.. _observations.Values], [.. Ports.Distinct()]) { ShowsCrash = ShowsCrash, Insight = Insight };

    /// <summary>Whether a file or a unit is met for the first time. They can include each other in a circle.</summary>
    public bool IsNew(string name) => _visited.Add(name);

    /// <summary>Adds an observation. Of two about the same thing, the one with the graver problem stays.</summary>
    public void Add(HostObservation observation)
    {
        if (_observations.Count >= ObservationsMax && observation.Kind != ObservationKind.Unchecked)
        {
            throw new HostException(Message.Of(
                "ready-too-many-files", $"the service names more than {ObservationsMax:count} files"));
        }

        var key = (observation.Kind, observation.Subject);
        if (_observations.TryGetValue(key, out var known) && Weight(known).CompareTo(Weight(observation)) >= 0) return;
        _observations[key] = observation;

        static (bool, Need) Weight(HostObservation entry) => (entry.Problem is not null, entry.Need);
    }

    /// <summary>Notes whether a thing has a problem.</summary>
    public void Note(ObservationKind kind, string subject, Need need, string command, Message? problem) =>
        Add(new HostObservation(kind, subject, need, command) { Problem = problem });

    /// <summary>Checks a user. It returns null for root, and for a user who does not exist.</summary>
    public ServiceUser? CheckUser(string name, Need need)
    {
        var directory = new SystemUserDirectory();
        var isNumber = uint.TryParse(name, out var id);
        var user = isNumber ? directory.FindUser(id) ?? new DirectoryUser(id, name, id) : directory.FindUser(name);
        List<uint> groups = user is null ? [] : [user.Group, .. directory.GroupsOf(user).Order()];
        Add(new HostObservation(ObservationKind.User, name, need, HealthRules.Command("id", name))
        {
            Problem = user is null ? Message.Of("ready-user-missing", $"the user {name:user} does not exist") : null,
            Value = $"{user?.Id} {string.Join(',', groups)}",
        });
        return user is null or { Id: 0 } ? null : new ServiceUser(name, user.Id, groups);
    }

    /// <summary>Checks a user, and returns the checks of files with the rights of that user.</summary>
    public PathProbe As(string name, Need need)
    {
        var user = CheckUser(name, need);
        return new PathProbe(this, user) { LacksUser = user is null && name is not ("root" or "0") };
    }

    /// <summary>Checks a group, and returns its id if it exists.</summary>
    public uint? CheckGroup(string name, Need need)
    {
        if (uint.TryParse(name, out var id)) return id;
        var group = SystemUserDirectory.FindGroup(name);
        Add(new HostObservation(ObservationKind.Group, name, need, HealthRules.Command("getent group", name))
        {
            Problem = group is null ? Message.Of("ready-group-missing", $"the group {name:group} does not exist") : null,
            Value = $"{group?.Id}",
        });
        return group?.Id;
    }

    /// <summary>Checks that a service could listen on an address.</summary>
    public void CheckListenAddress(IPAddress address, Need need)
    {
        if (IPAddress.IsLoopback(address) || address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any)) return;
        var family = address.AddressFamily == System.Net.Sockets.AddressFamily.InterNetwork ? "ipv4" : "ipv6";
        var mayBeAbsent = HostFile.ReadText($"/proc/sys/net/{family}/ip_nonlocal_bind")?.Trim() == "1";
        var provider = mayBeAbsent ? null : tools.ProviderOf(ProvisionKind.Address, address.ToString());
        var isUsable = mayBeAbsent
            || provider is not null
            || question.FollowsNetworkProvider
            || HostAddresses.Own().Contains(address);
        var problem = Message.Of(
            "ready-address-foreign", $"it listens on {address.ToString():address}, which this node does not have");
        Add(new HostObservation(ObservationKind.Network, address.ToString(), need, "ip -brief address")
        {
            Problem = isUsable ? null : problem,
            Provider = provider,
        });
    }
}
