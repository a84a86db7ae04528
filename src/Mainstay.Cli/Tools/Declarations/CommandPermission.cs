namespace Mainstay.Cli.Tools.Declarations;

/// <summary>The scope that a caller of the API needs for a command (docs/reference/api.md, "Who may do what").</summary>
internal enum CommandPermission
{
    /// <summary>The API does not offer the command.</summary>
    LocalOnly,

    /// <summary>The command shows state, and no secrets.</summary>
    Read,

    /// <summary>It starts, stops or moves what is configured.</summary>
    Operate,

    /// <summary>It reads or changes the configuration, which holds passwords.</summary>
    Configure,

    /// <summary>It uses fence devices, or changes what the cluster believes about fencing.</summary>
    Fence,

    /// <summary>It runs programs or touches files outside the manager's access control. That equals root.</summary>
    Hosts,
}
