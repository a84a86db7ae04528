namespace Mainstay.Hosts.Trust;

/// <summary>What a route does to the host. This decides whether a permitted request gets an audit entry.</summary>
public enum RouteEffect
{
    /// <summary>It changes nothing.</summary>
    Reads,

    /// <summary>It changes something, and gets an entry.</summary>
    Changes,

    /// <summary>
    /// The members use it among themselves, many times for one command. Only a refusal gets an entry.
    /// </summary>
    Coordinates,
}

/// <summary>Something that the node agent can be asked for.</summary>
/// <param name="Name">The name of a call, or a method and a path.</param>
/// <param name="Permission">Who may ask.</param>
/// <param name="Effect">Whether it changes anything.</param>
public sealed record NodeRoute(string Name, RoutePermission Permission, RouteEffect Effect);
