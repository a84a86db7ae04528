using System.Collections.Concurrent;

namespace Mainstay.Ring;

/// <summary>
/// A background thread for work that must not block the loop. It is started in advance, because starting a thread spins
/// until the new thread runs. A loop with real-time priority would starve the new thread for a second, which is longer
/// than the token may take.
/// </summary>
internal sealed class Errands : IDisposable
{
    private readonly BlockingCollection<Action> _waiting = [];

    public Errands() => new Thread(Work) { IsBackground = true, Name = "errands" }.Start();

    /// <summary>Queues an action. Actions run in the order in which they were added.</summary>
    public void Add(Action errand) => _waiting.Add(errand);

    /// <summary>The thread ends when it has nothing more to do.</summary>
    public void Dispose() => _waiting.CompleteAdding();

    private void Work()
    {
        foreach (var errand in _waiting.GetConsumingEnumerable()) errand();
    }
}
