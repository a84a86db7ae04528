namespace Mainstay.Hosts;

/// <summary>Where on the way to a host, or in it, something is wrong.</summary>
public enum HostLayer
{
    /// <summary>The host was asked, and refused or failed.</summary>
    Request,

    /// <summary>Its name does not resolve.</summary>
    Name,

    /// <summary>Packets do not get there.</summary>
    Route,

    /// <summary>Nothing listens.</summary>
    Port,

    /// <summary>No secure connection, or another certificate than the pinned one.</summary>
    Tls,

    /// <summary>No token, or one that the host does not know.</summary>
    Login,

    /// <summary>The user may not do that.</summary>
    Permission,

    /// <summary>The host does not know the call.</summary>
    Version,
}

/// <summary>Something cannot be done on a host, for a reason that the user can act on.</summary>
public sealed class HostException(Message detail, HostLayer layer = HostLayer.Request) : Exception(detail.Text)
{
    /// <summary>For a reason that is known only as text, such as another host's answer, or that only a log shows.</summary>
    public HostException(string message, HostLayer layer = HostLayer.Request)
        : this(Reports.Message.Verbatim(message), layer)
    {
    }

    /// <summary>The reason with its code and arguments.</summary>
    public Message Detail { get; } = detail;

    /// <summary>The broad class of the reason.</summary>
    public ReportCategory Category { get; init; }

    /// <summary>Where.</summary>
    public HostLayer Layer { get; } = layer;

    /// <summary>For a refused caller, which check has refused; the audit log takes it as the outcome.</summary>
    public string? Code { get; init; }

    /// <summary>Whether the host gave no answer at all.</summary>
    public bool IsOffline => Layer is HostLayer.Name or HostLayer.Route or HostLayer.Port;

    /// <summary>The failure as an error.</summary>
    public Report ToReport() => new(ReportSeverity.Error, Detail, Category);
}
