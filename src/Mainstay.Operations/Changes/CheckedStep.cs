using Mainstay.Api;

namespace Mainstay.Operations.Changes;

/// <summary>A step with the facts from the declaration of its command.</summary>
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
    /// <summary>The warning that shows today's form, if the step was given in the syntax of an older pcs.</summary>
    public Report? Notice { get; init; }

    /// <summary>Whether the command is a whole group, such as <c>resource</c>, without a sub-command.</summary>
    public bool IsGroup { get; init; }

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
        or CommandEffect.FencesNode or CommandEffect.ChangesHosts or CommandEffect.CreatesCluster;

    /// <summary>Whether the step fences a node, or confirms that it is down.</summary>
    public bool IsFencing => Effect is CommandEffect.FencesNode or CommandEffect.ConfirmsFencing;

    /// <summary>Whether the step adds, replaces or removes a node of this cluster.</summary>
    public bool EditsNodeList =>
        Name is "cluster node add" or "cluster node replace" or "cluster node delete" or "cluster node remove";

    /// <summary>Whether the step causes actions that the configuration after it does not explain.</summary>
    public bool ActsWithoutLastingEdit => IsFencing || EditsNodeList
        || Effect is CommandEffect.StartsNodes or CommandEffect.StopsNodes or CommandEffect.RestartsResource
            or CommandEffect.MovesOneResource or CommandEffect.MovesResources;

    /// <summary>Whether a task waits for the cluster after this step.</summary>
    public bool CausesActions => Command.IsEdit || ActsWithoutLastingEdit || Effect == CommandEffect.ClearsFailures;

    /// <summary>A copy of the step with or without a flag.</summary>
    public CheckedStep With(string option, bool isGiven)
    {
        var options = Options.Where(given => given.Key != option).ToDictionary(StringComparer.Ordinal);
        if (isGiven) options[option] = "";
        return this with { Options = options };
    }
}
