namespace Mainstay.Configuration.Checks;

/// <summary>What is wrong with a command, collected so that the user learns all of it at once.</summary>
public sealed class Findings(IReportReceiver receiver)
{
    private readonly List<Report> _errors = [];

    /// <summary>A problem that a host has reported.</summary>
    public static Report OfHost(string node, Message problem) => Report.Error("host-problem", $"{node:host}: {problem:problem}");

    /// <summary>Notes the obstacles that a host has reported, and passes its warnings on.</summary>
    public void AddOfHost(string node, IEnumerable<Message> obstacles, IEnumerable<Message> warnings)
    {
        foreach (var warning in warnings) receiver.Emit(OfHost(node, warning).AsWarning());
        foreach (var obstacle in obstacles) Add(OfHost(node, obstacle));
    }

    /// <summary>Notes a problem; <c>--force</c> makes a warning of one that may be overridden.</summary>
    public void Add(Report error, bool isOverridable = false)
    {
        if (isOverridable && receiver.IsForced) receiver.Emit(error.AsWarning());
        else _errors.Add(isOverridable ? error.AsForceable() : error);
    }

    /// <summary>Checks names and values. An empty value removes its option, so it is never wrong.</summary>
    public void Check(
        string what, IReadOnlyDictionary<string, string> given, IReadOnlyDictionary<string, ValueRule> rules, bool isOverridable = false)
    {
        if (given.Keys.Where(name => !rules.ContainsKey(name)).ToList() is { Count: > 0 } unknown)
        {
            Add(OptionNames.Invalid(unknown, [.. rules.Keys], what + " "), isOverridable);
        }

        foreach (var (name, value) in given.Where(pair => pair.Value.Length > 0))
        {
            if (rules.GetValueOrDefault(name)?.Problem(name, value) is { } problem) Add(problem, isOverridable);
        }
    }

    /// <summary>Notes the options that have no value.</summary>
    public void Require(string what, IReadOnlyDictionary<string, string> given, params string[] names)
    {
        foreach (var name in names.Where(name => string.IsNullOrEmpty(given.GetValueOrDefault(name))))
        {
            Add(Report.Error(
                "required-option-missing",
                $"required {what:kind} option '{name:option}' is missing",
                ReportCategory.OptionMissing));
        }
    }

    /// <summary>Ends the command if anything was noted.</summary>
    public void StopIfAny()
    {
        if (_errors.Count > 0) throw new CommandFailure(_errors);
    }
}
