namespace Mainstay.Api;

/// <summary>
/// The parameters in the query of a <c>PUT</c> or <c>DELETE</c>. Each is <c>true</c> or <c>false</c>.
/// </summary>
public static class WriteOptions
{
    /// <summary>Reports what the write would do, and changes nothing.</summary>
    public const string DryRun = "dryRun";

    /// <summary>Goes on in spite of reports that can be overridden.</summary>
    public const string Force = "force";

    /// <summary>Answers when the configuration is written, without waiting for the actions that follow.</summary>
    public const string NoWait = "noWait";

    /// <summary>Keeps the members that leave a group or a clone, as resources of their own.</summary>
    public const string KeepMembers = "keepMembers";
}
