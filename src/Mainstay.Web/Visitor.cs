using Mainstay.Web.Forms;
using Mainstay.Web.Parts;
using Microsoft.AspNetCore.Components;
using Radzen;

namespace Mainstay.Web;

/// <summary>Who looks at a page: session, language and time zone. The interface has no rights of its own, only this session's.</summary>
public sealed class Visitor(LiveFeeds feeds, DialogService dialogs, NavigationManager navigation) : IDisposable
{
    private string? _secret;

    /// <summary>After a dialog, which may have left a task behind.</summary>
    public event EventHandler? Acted;

    public Words Words { get; set; } = new("en");

    /// <summary>How far the browser's clock is from UTC.</summary>
    public TimeSpan Offset { get; set; }

    public LiveFeed Feed { get; private set; } = null!;

    public CollectedChanges Collected { get; } = new();

    public Task BeginAsync(string secret)
    {
        (_secret, Feed) = (secret, feeds.Take(secret));
        return Feed.Ready;
    }

    public DateTimeOffset Local(long time) => DateTimeOffset.FromUnixTimeMilliseconds(time).ToOffset(Offset);

    /// <summary>Opens a form, or the preview of a change that needs none.</summary>
    /// <param name="form">The form.</param>
    /// <param name="version">The version of what the visitor has seen; by default that of the state.</param>
    public async Task OfferAsync(ChangeForm form, string? version = null)
    {
        await OpenAsync<ChangeDialog>(
            form.Title, (nameof(ChangeDialog.Form), form), (nameof(ChangeDialog.Version), version ?? Feed.State.Version));
        Acted?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>Opens a form that needs the definition of an object first.</summary>
    public async Task EditAsync(Func<Editors, Task<ChangeForm>> make)
    {
        // The version is taken before the definition is read, so a change in between is a conflict and is not lost.
        var state = Feed.State;
        try
        {
            await OfferAsync(await make(new Editors(Feed.Api, Words, state, Collected)), state.Version);
        }
        catch (ApiException refusal)
        {
            await OpenAsync<Parts.Reports>(Words.T("Edit"), (nameof(Parts.Reports.Items), refusal.Problem.Reports));
        }
    }

    /// <summary>Asks before a dangerous act that has no preview.</summary>
    public async Task AskBeforeAsync(string act, string consequence, Func<Task> carryOut)
    {
        var isAgreed = false;
        await OpenAsync<Question>(
            act,
            (nameof(Question.Text), act),
            (nameof(Question.Consequence), consequence),
            (nameof(Question.Agreed), new Action(() => isAgreed = true)));
        if (isAgreed) await carryOut();
    }

    /// <summary>Goes to another page of the interface.</summary>
    public Task VisitAsync(string page)
    {
        navigation.NavigateTo(page);
        return Task.CompletedTask;
    }

    public Task OpenAsync<T>(string title, params (string Name, object? Value)[] parameters)
        where T : ComponentBase
    {
        var given = parameters.ToDictionary(entry => entry.Name, entry => entry.Value, StringComparer.Ordinal);
        var content = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            [nameof(Guarded.Component)] = typeof(T),
            [nameof(Guarded.Parameters)] = given,
        };
        var options = new DialogOptions
        {
            Width = "min(60rem, 100vw)",
            AutoFocusFirstElement = false,
            CloseAriaLabel = Words.T("Close"),
        };
        return dialogs.OpenAsync<Guarded>(title, content, options);
    }

    public void Dispose()
    {
        if (_secret is not null) _ = feeds.ReturnAsync(_secret);
    }
}
