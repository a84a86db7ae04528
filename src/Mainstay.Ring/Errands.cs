using System.Collections.Concurrent;

namespace Mainstay.Ring;

/// <summary>
/// A thread for what the loop must not wait for. It exists beforehand: whoever starts a thread spins until that runs, and a loop with
/// real-time priority would keep it from running for a second, longer than the token may take.
/// </summary>
internal sealed class Errands : IDisposable
{
    private readonly BlockingCollection<Action> _waiting = [];

    public Errands() => new Thread(Work) { IsBackground = true, Name = "errands" }.Start();

    /// <summary>Has it done, after what was asked for before.</summary>
    public void Add(Action errand) => _waiting.Add(errand);

    /// <summary>The thread ends when it has nothing more to do.</summary>
    public void Dispose() => _waiting.CompleteAdding();

    private void Work()
    {
        foreach (var errand in _waiting.GetConsumingEnumerable()) errand();
    }
}
