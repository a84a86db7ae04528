namespace Mainstay.Databases.Core.Keeping;

/// <summary>Lets a server stop receiving and apply its backlog. The step is repeated, because a session may get in the way later.</summary>
internal sealed class Drainer
{
    private const long PauseMs = 500;

    private long? _last;

    public KeeperStep? Step(KeeperView view, bool hurries)
    {
        if (view.Server.IsDrained) return null;
        if (view.Server.Source is null && view.Now - _last < PauseMs) return null;
        _last = view.Now;
        return new KeeperStep.Detach(hurries);
    }
}
