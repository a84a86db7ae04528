using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>What an administrator can do about an emergency.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<WayOutKind>))]
public enum WayOutKind
{
    /// <summary>Run the command, which has no kind of its own.</summary>
    Command,

    /// <summary>Start the cluster on a node, or on all nodes.</summary>
    StartNode,

    /// <summary>Test a fence device without switching anything.</summary>
    TestDevice,

    /// <summary>Correct the settings of a fence device.</summary>
    EditDevice,

    /// <summary>Create a fence device.</summary>
    AddDevice,

    /// <summary>State that a node is off, so that the cluster goes on without fencing it.</summary>
    ConfirmOff,

    /// <summary>Give quorum to the nodes that are left.</summary>
    ContinueWithoutQuorum,

    /// <summary>Forget the failures of a resource, so that the cluster tries again.</summary>
    CleanUp,

    /// <summary>Show why a resource does not run.</summary>
    Explain,
}

/// <summary>One way to end an emergency.</summary>
public sealed record WayOut(
    [property: Description("The kind of the act.")] WayOutKind Kind,
    [property: Description("What the act does, and when it is right.")] Message Summary,
    [property: Description("The command that does it. Capitals stand for your own values.")] string Command)
{
    /// <summary>The node that it acts on.</summary>
    [Description("The node that the act concerns.")]
    public string? Node { get; init; }

    /// <summary>The resource or fence device that it acts on.</summary>
    [Description("The resource or fence device that the act concerns.")]
    public string? Resource { get; init; }

    /// <summary>The command as a step of a change, if the kind is <c>command</c> and the command is complete.</summary>
    [Description("The command as a step of a change. It is absent unless the kind is 'command' and the API can run it as it stands.")]
    public ChangeStep? Step { get; init; }

    /// <summary>Whether the act corrupts data if the condition in its summary does not hold.</summary>
    [Description("Whether the act can corrupt data if the condition in its summary does not hold.")]
    public bool IsDangerous { get; init; }
}

/// <summary>The root cause of a critical verdict, its consequence and the ways out.</summary>
public sealed record Emergency(
    [property: Description("The root cause.")] Message Cause,
    [property: Description("What the cause means for the services.")] Message Consequence,
    [property: Description("What an administrator can do, the safest first.")] IReadOnlyList<WayOut> WaysOut,
    [property: Description("The keys of the findings that state the cause or follow from it.")]
    IReadOnlyList<string> FindingKeys)
{
    /// <summary>The kind of the root cause. It is null if the cause keeps no service from recovering.</summary>
    [Description("The kind of the root cause. It is absent if the cause keeps no service from recovering.")]
    public BlockerKind? Kind { get; init; }
}
