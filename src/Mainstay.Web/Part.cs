using Mainstay.Web.Forms;
using Microsoft.AspNetCore.Components;

namespace Mainstay.Web;

/// <summary>
/// What every component has: words, state, rights, and requests whose refusal is shown. A component that has read the state is
/// drawn again when that changes. Blazor would skip it unless its parameters changed too.
/// </summary>
public abstract class Part : ComponentBase, IDisposable
{
    private bool _isFollowing;
    private bool _isDisposed;

    [Inject]
    public required Visitor Visitor { get; set; }

    protected Words Words => Visitor.Words;

    protected ClusterView State
    {
        get
        {
            FollowState();
            return Visitor.Feed.State;
        }
    }

    protected ApiClient Api => Visitor.Feed.Api;

    protected Offers Offers
    {
        get
        {
            FollowState();
            return new Offers(Visitor);
        }
    }

    /// <summary>Whether the state is only the last known one.</summary>
    protected bool IsStateOld => State.Condition == "down" || Visitor.Feed.Failure is not null;

    /// <summary>Why the last request failed.</summary>
    protected ApiProblem? Problem { get; set; }

    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool disposing)
    {
        if (_isFollowing) Visitor.Feed.Changed -= OnFeedChanged;
        _isDisposed = true;
    }

    /// <summary>From now on, <see cref="OnStateChangedAsync"/> runs after each new state.</summary>
    protected void FollowState()
    {
        if (_isFollowing || _isDisposed || !RendererInfo.IsInteractive) return;
        _isFollowing = true;
        Visitor.Feed.Changed += OnFeedChanged;
    }

    protected virtual Task OnStateChangedAsync()
    {
        StateHasChanged();
        return Task.CompletedTask;
    }

    protected static string ResourceLink(string id) => "resource?id=" + ApiClient.Escape(id);

    protected static string NodeLink(string name) => "node?name=" + ApiClient.Escape(name);

    protected static string Pairs(IEnumerable<KeyValuePair<string, string>> pairs) =>
        string.Join(' ', pairs.Where(pair => pair.Key != "id").Select(pair => $"{pair.Key}={pair.Value}"));

    protected string T(string text, params object?[] values) => Words.T(text, values);

    protected string Time(long time) => time <= 0 ? "" : $"{Visitor.Local(time):yyyy-MM-dd HH:mm:ss}";

    /// <summary>When a drill has last fenced a node, and with which devices.</summary>
    protected string ProofOf(NodeFencingView fencing) => fencing switch
    {
        { ProvenAt: { } time, ProvenBy: { } devices } => $"{Time(time)} ({string.Join(", ", devices)})",
        { ProvenAt: { } time } => Time(time),
        _ => T("not proven"),
    };

    /// <summary>A time, without the date if it is of the day of the state.</summary>
    protected string ShortTime(long time) =>
        Visitor.Local(time).Date == Visitor.Local(State.Time).Date ? $"{Visitor.Local(time):HH:mm:ss}" : Time(time);

    /// <summary>Only to leave out what would be refused: the API decides.</summary>
    protected bool May(string scope) => Visitor.Feed.Session.Scopes.Contains(scope, StringComparer.Ordinal);

    protected Task OfferAsync(string title, params ChangeStep[] steps) => Visitor.OfferAsync(ChangeForm.Of(title, steps));

    protected Task OfferDangerAsync(string title, params ChangeStep[] steps) =>
        Visitor.OfferAsync(ChangeForm.Dangerous(title, steps));

    /// <summary>Runs commands that only read, and shows what they print.</summary>
    protected Task ShowAsync(string title, params ChangeStep[] steps) =>
        Visitor.OfferAsync(ChangeForm.Of(title, steps) with { RunsAtOnce = true });

    protected Task EditAsync(DefinitionKind kind, string id) => Visitor.EditAsync(editors => editors.EditAsync(kind, id));

    protected async Task<bool> TryAsync(Func<Task> request)
    {
        try
        {
            await request();
            Problem = null;
        }
        catch (ApiException refusal)
        {
            Problem = refusal.Problem;
        }

        return Problem is null;
    }

    private void OnFeedChanged(object? sender, EventArgs arguments) => _ = InvokeAsync(OnStateChangedAsync);
}
