namespace Mainstay.Cli.Tools.Declarations;

/// <summary>What a command does. The API decides by it what can be previewed, joined and rolled back.</summary>
internal enum CommandEffect
{
    /// <summary>It changes nothing in the cluster. It may write a file that the user names.</summary>
    Reads,

    /// <summary>It changes the configuration in one write, and does nothing else. It works on a draft too.</summary>
    EditsConfiguration,

    /// <summary>It is an edit on a draft or a file. In a running cluster, it stops the resources first.</summary>
    DeletesResources,

    /// <summary>It changes the configuration for as long as the running cluster needs to follow.</summary>
    MovesResources,

    /// <summary>It writes XML that it is given, or whole sections, into the configuration.</summary>
    ReplacesConfiguration,

    /// <summary>It asks the running cluster to do something, which cannot be rolled back.</summary>
    ActsOnCluster,

    /// <summary>It changes files, services or devices of hosts.</summary>
    ChangesHosts,
}
