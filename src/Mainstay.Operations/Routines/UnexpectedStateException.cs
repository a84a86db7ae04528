namespace Mainstay.Operations.Routines;

/// <summary>Stops a routine because of the state of the cluster.</summary>
internal sealed class UnexpectedStateException(IReadOnlyList<Surprise> surprises) : Exception(surprises[0].Reason.Text)
{
    /// <summary>What is wrong.</summary>
    public IReadOnlyList<Surprise> Surprises => surprises;
}
