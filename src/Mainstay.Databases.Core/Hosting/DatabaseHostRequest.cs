using System.Text.Json.Serialization;

namespace Mainstay.Databases.Core.Hosting;

/// <summary>Work that <c>mainstay database</c> asks of one host. Each request can be repeated.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "request")]
[JsonDerivedType(typeof(InspectSource), "inspect-source")]
[JsonDerivedType(typeof(InspectStandby), "inspect-standby")]
[JsonDerivedType(typeof(Prepare), "prepare")]
[JsonDerivedType(typeof(Release), "release")]
[JsonDerivedType(typeof(ChangePassword), "change-password")]
public abstract record DatabaseHostRequest(string Database)
{
    /// <summary>An option file on the host with the login of MySQL's or MariaDB's administrator.</summary>
    public string? LoginFile { get; init; }

    /// <summary>The password of Mainstay's accounts; null before they exist.</summary>
    public string? Password { get; init; }

    /// <summary>The other nodes of the database, whose ports an inspection tries; null to try none.</summary>
    public IReadOnlyList<string>? Peers { get; init; }

    /// <summary>Leaves out the password.</summary>
    public sealed override string ToString() => $"{GetType().Name} {Database}";

    /// <summary>Describes the running server. The folder chooses one of several.</summary>
    public sealed record InspectSource(string Database, string? DataFolder) : DatabaseHostRequest(Database);

    /// <summary>Finds out whether the host can hold a copy of a server, and what its data folder has now.</summary>
    public sealed record InspectStandby(string Database, SourceDescription Source) : DatabaseHostRequest(Database);

    /// <summary>Gives the host's server to the cluster. It keeps running until the resource starts.</summary>
    public sealed record Prepare(string Database, ServerInstallation Server, PreparedRole Role, IReadOnlyList<SettingsFile> Files)
        : DatabaseHostRequest(Database)
    {
        /// <summary>Whether a host that already belongs to the database is left as it is.</summary>
        public bool KeepsAdopted { get; init; }
    }

    /// <summary>Takes one step of giving Mainstay's accounts a new password.</summary>
    public sealed record ChangePassword(string Database, ServerInstallation Server, string NewPassword) : DatabaseHostRequest(Database)
    {
        /// <summary>What the host does.</summary>
        public PasswordStep Step { get; init; }
    }

    /// <summary>Takes a stopped server out of the cluster. The primary starts as a plain server.</summary>
    public sealed record Release(string Database, ServerInstallation? Server, bool IsPrimary) : DatabaseHostRequest(Database);
}

/// <summary>The steps of <see cref="DatabaseHostRequest.ChangePassword"/>.</summary>
public enum PasswordStep
{
    /// <summary>The host only says whether its server has the new password.</summary>
    Check,

    /// <summary>The primary changes the accounts.</summary>
    Apply,

    /// <summary>The host waits until its server takes the new password.</summary>
    Await,
}

/// <summary>What a host's data is to the cluster.</summary>
public enum PreparedRole
{
    /// <summary>The running server is the first primary, and gets Mainstay's accounts.</summary>
    Source,

    /// <summary>The data is a copy of the database.</summary>
    Copy,

    /// <summary>The data is to be replaced.</summary>
    Empty,
}

/// <summary>What the data folder of a future standby has.</summary>
public enum StandbyContent
{
    /// <summary>No table of a user.</summary>
    Nothing,

    /// <summary>A replica of the source.</summary>
    Replica,

    /// <summary>Tables of its own, or something unknown.</summary>
    Data,
}

/// <summary>A configuration file that lies outside the data folder, so that no copy carries it.</summary>
public sealed record SettingsFile(string Path, byte[] Content, int Mode, bool BelongsToServer);

/// <summary>A running server.</summary>
/// <param name="Server">Where it is.</param>
/// <param name="Version">Its version, such as 15.18.</param>
/// <param name="Identity">What its replicas know it by.</param>
/// <param name="Bytes">The size of its data folder.</param>
/// <param name="Files">Its configuration.</param>
public sealed record SourceDescription(
    ServerInstallation Server, string Version, string Identity, long Bytes, IReadOnlyList<SettingsFile> Files)
{
    /// <summary>Where its data lies.</summary>
    public DataLayout? Layout { get; init; }

    /// <summary>The libraries, certificates and keys without which it does not start. Mainstay does not copy them.</summary>
    public IReadOnlyList<string>? Needs { get; init; }
}

/// <summary>The answer of a host. The request has failed if there is an obstacle.</summary>
public sealed record DatabaseHostAnswer(IReadOnlyList<Message> Obstacles, IReadOnlyList<Message> Warnings)
{
    /// <summary>The answer to <see cref="DatabaseHostRequest.InspectSource"/>.</summary>
    public SourceDescription? Source { get; init; }

    /// <summary>The answer to <see cref="DatabaseHostRequest.InspectStandby"/>.</summary>
    public StandbyContent Content { get; init; }

    /// <summary>The configuration files of a standby that differ from the source's.</summary>
    public IReadOnlyList<string>? ChangedFiles { get; init; }

    /// <summary>The answer to <see cref="DatabaseHostRequest.ChangePassword"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNewPassword { get; init; }

    /// <summary>The tables that a failover can lose or damage.</summary>
    public IReadOnlyList<string>? UnsafeTables { get; init; }
}
