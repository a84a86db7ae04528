namespace Mainstay.Cli.Tools.Declarations;

/// <summary>Who may use an option through the API.</summary>
internal enum OptionAccess
{
    /// <summary>Every caller who may run the command.</summary>
    LikeCommand,

    /// <summary>The API offers the option only for a command that needs the scope <c>hosts</c>.</summary>
    HostsPermission,

    /// <summary>Nobody: it needs a terminal, runs an agent, or is not about the running cluster.</summary>
    LocalOnly,
}
