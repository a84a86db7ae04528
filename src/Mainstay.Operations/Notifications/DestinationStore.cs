using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Notifications;

/// <summary>
/// Keeps each destination as a secret of the manager. The managers copy their secrets to a node that joins, and backups
/// have them. A change is no change of the CIB, so it causes no plan and no revision.
/// </summary>
public sealed class DestinationStore(OperationContext context)
{
    /// <summary>The most destinations of a cluster.</summary>
    public const int CountMax = 16;

    private readonly HostPaths _paths = HostPaths.Of(context.Environment);

    /// <summary>The destinations that this node has, by their names.</summary>
    /// <exception cref="CommandFailure">The user may not read them.</exception>
    public List<Destination> Read()
    {
        var secrets = new SecretFiles(SecretFiles.DirectoryFor(_paths.StateDir));
        return
        [
            .. from name in Names()
               let secret = Guarded(() => secrets.Find(NotificationFiles.SecretOwner, name))
               let destination = NotificationJson.TryRead<Destination>(secret?.Value)
               where destination is { Format: NotificationJson.Format }
               select destination,
        ];
    }

    /// <summary>One destination, or all for a null.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public List<Destination> Select(string? name)
    {
        var chosen = Read().FindAll(destination => name is null || destination.Name == name);
        if (chosen.Count > 0) return chosen;
        if (name is not null) throw Unknown(name);
        throw CommandFailure.Of(
            "notify-none", "the cluster has no destination: add one with 'mainstay notify add'", ReportCategory.NotFound);
    }

    /// <summary>The destinations with the state of their deliveries, and without secrets.</summary>
    /// <exception cref="CommandFailure">The user may not read them.</exception>
    public List<DestinationView> Views()
    {
        var destinations = Read();
        if (destinations.Count == 0) return [];
        var ledger = new LedgerStore(_paths).Load().Ledger;
        return destinations.ConvertAll(destination =>
            new DestinationView(destination.Name, destination.Kind, destination.Target(), ledger.WaitingFor(destination).Count)
            {
                Failure = ledger.FailureOf(destination),
            });
    }

    /// <summary>Like <see cref="Views"/>, but null for a user who may not read them.</summary>
    public List<DestinationView>? TryViews()
    {
        try
        {
            return Views();
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    /// <summary>Refuses a further destination for which there is no room, or whose name is taken.</summary>
    public void CheckRoomFor(string name, bool replaces)
    {
        var names = Names();
        if (names.Contains(name, StringComparer.Ordinal))
        {
            if (replaces) return;
            var taken = Report.Error(
                "notify-exists", $"the destination '{name:id}' exists already: give another name", ReportCategory.AlreadyExists);
            throw new CommandFailure(taken with { CanForce = true, OverrideHint = " with --name, or use --force to replace it" });
        }

        if (names.Count < CountMax) return;
        throw CommandFailure.Of("notify-too-many", $"a cluster may have {CountMax:limit} destinations: remove one first");
    }

    /// <summary>Stores a destination on all members.</summary>
    public void Add(Destination destination) => Store(destination.Name, NotificationJson.Write(destination));

    /// <summary>Refuses a name that no destination has. A damaged one counts, so that it can be removed.</summary>
    public void CheckExists(string name)
    {
        if (!Names().Contains(name, StringComparer.Ordinal)) throw Unknown(name);
    }

    /// <summary>Removes a destination from all members.</summary>
    public void Remove(string name) => Store(name, value: null);

    private static CommandFailure Unknown(string name) => CommandFailure.Of(
        "notify-unknown", $"there is no destination '{name:id}': 'mainstay notify list' shows their names", ReportCategory.NotFound);

    private static T Guarded<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of("notify-unreadable", $"the destinations cannot be read ({error.Message:reason}): run this as root");
        }
    }

    // Directory.Exists would tell a user without permission that the cluster has no destination.
    private List<string> Names() => Guarded<List<string>>(() =>
    {
        try
        {
            var files = Directory.GetFiles(new NotificationFiles(_paths).Destinations);
            return [.. files.Select(Path.GetFileName).OfType<string>().Where(SecretFiles.IsName).Order(StringComparer.Ordinal)];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    });

    private void Store(string name, string? value)
    {
        var update = new SecretUpdate(NotificationFiles.SecretOwner, name, value);
        LocalManager.Ask(context, (client, token) => client.SetSecretAsync(update, token));
    }
}
