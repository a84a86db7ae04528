namespace Mainstay.Web.Forms;

/// <summary>Finds the description of the agent that a form names, while the user types.</summary>
public sealed class AgentLookup(ApiClient api, ChangeForm form, FormValues values)
{
    private Task<IReadOnlyList<string>>? _listing;
    private Task _describing = Task.CompletedTask;
    private string? _typed;
    private string? _described;

    /// <summary>The agents of the node, once they are known.</summary>
    public IReadOnlyList<string> Installed { get; private set; } = [];

    /// <summary>The agents that share the short name which was typed; empty unless there are several.</summary>
    public IReadOnlyList<string> Candidates { get; private set; } = [];

    public bool IsLoading => !_describing.IsCompleted;

    /// <summary>Why the agent has no description.</summary>
    public ApiProblem? Problem { get; private set; }

    /// <summary>The installed agent that a full name or a short name, such as <c>IPaddr2</c>, stands for.</summary>
    public static string? Resolve(string typed, IReadOnlyList<string> installed)
    {
        if (installed.Contains(typed, StringComparer.Ordinal)) return typed;
        return Matches(typed, installed).ToList() is [var only] ? only : null;
    }

    /// <summary>Ends when <see cref="FormValues.Agent"/> fits the present values.</summary>
    public Task UpdateAsync()
    {
        if (form.Agent?.Invoke(values) is not { } typed || typed == _typed) return _describing;
        _typed = typed;
        return _describing = DescribeAsync(typed);
    }

    private static IEnumerable<string> Matches(string shortName, IReadOnlyList<string> installed) =>
        installed.Where(name => name.EndsWith(":" + shortName, StringComparison.OrdinalIgnoreCase));

    private async Task DescribeAsync(string typed)
    {
        Candidates = [];
        values.Agent = null;
        Problem = null;
        try
        {
            var isChosen = form.Fields(values).Any(field => field.Kind == FieldKind.Agent);
            if (isChosen) Installed = await (_listing ??= api.GetAsync<IReadOnlyList<string>>("/agents"));
            var name = isChosen ? Resolve(typed, Installed) : typed;
            if (typed != _typed) return;
            if (name is null)
            {
                Candidates = [.. Matches(typed, Installed)];
                return;
            }

            var agent = await api.GetAsync<AgentView>("/agents/" + ApiClient.Escape(name));
            if (typed == _typed) Take(agent);
        }
        catch (ApiException refusal)
        {
            _listing = null;
            if (typed == _typed) Problem = refusal.Problem;
        }
    }

    private void Take(AgentView agent)
    {
        values.Agent = agent;
        if (agent.Name == _described) return;

        // What was typed for another agent is not this one's.
        if (_described is not null) values.ForgetParameters();
        _described = agent.Name;
        form.AgentChosen?.Invoke(values, agent);
    }
}
