using Mainstay.Api;

namespace Mainstay.Operations.Changes;

/// <summary>A step with the facts from the declaration of its command. Only <see cref="IChangeCommands"/> reads its words.</summary>
/// <param name="Command">The command as the API shows it.</param>
/// <param name="Effect">What the command does.</param>
/// <param name="Arguments">The words after those of the command.</param>
/// <param name="Options">The options by their names. A flag has an empty value.</param>
public sealed record CheckedStep(
    CommandView Command,
    CommandEffect Effect,
    IReadOnlyList<string> Arguments,
    IReadOnlyDictionary<string, string> Options)
{
    /// <summary>The warnings about its words, such as the syntax of an older pcs, or a pasted character.</summary>
    public IReadOnlyList<Report> Hints { get; init; } = [];

    /// <summary>Whether the command is a whole group, such as <c>resource</c>, so that an operand may be a misspelt sub-command.</summary>
    public bool IsGroupWithOperands { get; init; }

    /// <summary>Whether a value has the mask of a secret.</summary>
    public bool HasMask { get; init; }

    /// <summary>Whether the command parses its words into a <see cref="StepRequest"/>.</summary>
    public bool HasRequest { get; init; }

    /// <summary>Whether the step only asks something, so that its exit code may be its answer.</summary>
    public bool IsQuery { get; init; }

    /// <summary>The command's words.</summary>
    public string Name => Command.Command;

    /// <summary>Whether the step removes resources. Only a running cluster stops them first.</summary>
    public bool IsDeletion => Command.IsEdit && Effect == CommandEffect.DeletesResources;

    /// <summary>Whether the step can run on a draft and be written together with others.</summary>
    public bool IsDraftable => Command.IsEdit && !IsDeletion;

    /// <summary>Whether the step changes the configuration, even if only for a while.</summary>
    public bool NeedsVersion =>
        Command.IsEdit || Effect is CommandEffect.MovesResources or CommandEffect.MovesOneResource;

    /// <summary>Whether the step may start or end the cluster on a node.</summary>
    public bool ChangesMembership => Effect is CommandEffect.StartsNodes or CommandEffect.StopsNodes
        or CommandEffect.FencesNode or CommandEffect.ChangesHosts or CommandEffect.CreatesCluster
        or CommandEffect.ChangesNodeList or CommandEffect.RunsDrill;

    /// <summary>Whether the step causes actions that the configuration after it does not explain.</summary>
    public bool ActsWithoutLastingEdit =>
        Effect is CommandEffect.FencesNode or CommandEffect.ConfirmsFencing or CommandEffect.ChangesNodeList
            or CommandEffect.StartsNodes or CommandEffect.StopsNodes or CommandEffect.RestartsResource
            or CommandEffect.MovesOneResource or CommandEffect.MovesResources;

    /// <summary>Whether a task waits for the cluster after this step.</summary>
    public bool CausesActions => Command.IsEdit || ActsWithoutLastingEdit || Effect == CommandEffect.ClearsFailures;
}
