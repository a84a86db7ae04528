using Mainstay.Platform.Libqb;

namespace Mainstay.Manager.Libraries;

/// <summary>The minimal part of a Pacemaker daemon's interface that another program needs.</summary>
internal interface IPacemakerService
{
    /// <summary>The name of its socket.</summary>
    string Name { get; }

    /// <summary>Whether the service is meant for this process, which runs as root.</summary>
    bool Admits(Peer peer);

    /// <summary>Serves one client until it hangs up.</summary>
    Task ServeAsync(PacemakerConnection client, CancellationToken cancellationToken);
}
