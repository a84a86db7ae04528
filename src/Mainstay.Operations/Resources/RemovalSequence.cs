using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>
/// Writes a change that may remove resources. Once a definition is gone, nobody knows the parameters to stop it with. So the
/// resources are disabled first, and after their stop the change is made again on the configuration of that moment.
/// </summary>
public sealed class RemovalSequence
{
    /// <summary>Reads the present configuration and makes the change on a copy. Returns the resources that have to stop first.</summary>
    public required Func<IEnumerable<string>> Prepare { get; init; }

    /// <summary>Writes the configuration that <see cref="Prepare"/> has read, with these resources disabled.</summary>
    public required Action<IReadOnlyList<string>> Disable { get; init; }

    /// <summary>Waits until the cluster has stopped what it can.</summary>
    public required Action Wait { get; init; }

    /// <summary>Writes the change.</summary>
    public required Action Store { get; init; }

    /// <summary>Whether a write that has just been overtaken may be prepared again. By default it may.</summary>
    public Func<bool>? MayRepeat { get; init; }

    /// <summary>Returns when the change is stored.</summary>
    public void Run()
    {
        var disabled = new List<string>();
        while (CibSource.RetryOvertaken(_ => WriteNext(disabled), MayRepeat) is { Count: > 0 } stopping)
        {
            disabled.AddRange(stopping);
            Wait();
        }
    }

    /// <summary>Makes one write. Returns the resources that it has disabled; none if it has stored the change.</summary>
    private List<string> WriteNext(List<string> disabled)
    {
        var pending = Prepare().Except(disabled, StringComparer.Ordinal).ToList();
        if (pending.Count > 0) Disable(pending);
        else Store();
        return pending;
    }
}
