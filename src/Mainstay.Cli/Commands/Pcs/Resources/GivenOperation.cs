using Mainstay.Cli.Commands.Pcs.Constraints;
using CibBoolean = Mainstay.Cib.CibBoolean;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>An operation of a resource: reading it from words and checking it.</summary>
/// <param name="Name">start, stop, monitor ...</param>
/// <param name="Options">Its attributes; <c>OCF_CHECK_LEVEL</c> becomes an instance attribute.</param>
internal sealed record GivenOperation(string Name, Dictionary<string, string> Options) : NewOperation(Name, Options)
{
    private static readonly string[] s_onFail = ["block", "demote", "fence", "ignore", "restart", "restart-container", "standby", "stop"];

    /// <summary>Reads <c>ACTION k=v... ACTION k=v...</c>.</summary>
    public static List<GivenOperation> Parse(IEnumerable<string> words, bool skipsBareNames = false)
    {
        var result = new List<(string Name, List<string> Words)>();
        foreach (var word in words)
        {
            if (!word.Contains('=', StringComparison.Ordinal))
            {
                result.Add((word, []));
            }
            else if (result.Count == 0)
            {
                throw CommandFailure.Of(
                    "operation-name-missing",
                    $"When using 'op' you must specify an operation name: '{word:word}' comes too early");
            }
            else
            {
                result[^1].Words.Add(word);
            }
        }

        if (skipsBareNames) result.RemoveAll(operation => operation.Words.Count == 0);
        if (!skipsBareNames && result.Count == 0)
        {
            throw CommandFailure.Of(
                "operation-words-missing",
                "When using 'op' you must specify an operation name and at least one option");
        }

        foreach (var (name, options) in result)
        {
            if (options.Count == 0)
            {
                throw CommandFailure.Of(
                    "operation-options-missing",
                    $"When using 'op' you must specify an operation name and at least one option: "
                    + $"'{name:operation}' has none");
            }
        }

        return [.. result.Select(r => new GivenOperation(r.Name, PcsArguments.Pairs(r.Words)))];
    }

    /// <summary>Checks names and values, and brings roles into their present spelling.</summary>
    public GivenOperation Check(PcsSession session)
    {
        var unknown = Options.Keys.Except(OperationChecks.KnownOptions, StringComparer.Ordinal);
        session.Judge(unknown.Select(name => OperationChecks.UnknownOption(Name, name)));
        var options = new Dictionary<string, string>(Options, StringComparer.Ordinal);
        foreach (var (name, value) in Options.Where(option => option.Value.Length > 0 || option.Key == "interval"))
        {
            switch (name)
            {
                case "interval" or "timeout" or "start-delay" when DurationText.Milliseconds(value) is null:
                    throw InvalidValue(name, value, ValueRule.Time.Expected);
                case "role":
                    options[name] = ConstraintParts.RequireRole(value);
                    break;
                case "on-fail":
                    if (!s_onFail.Contains(value, StringComparer.OrdinalIgnoreCase))
                    {
                        var choices = OptionNames.Quoted(s_onFail);
                        throw InvalidValue(name, value, Message.Verbatim(choices), Suggestion.For(value, s_onFail));
                    }

                    options[name] = value.ToLowerInvariant();
                    break;
                case "enabled" or "record-pending":
                    if (CibBoolean.Parse(value) is null)
                    {
                        throw InvalidValue(name, value, Message.Of(
                            "expected-pacemaker-boolean", "a boolean value: 'true' or 'false'"));
                    }

                    options[name] = value.ToLowerInvariant();
                    break;
            }
        }

        if (options.ContainsKey("interval-origin") && options.ContainsKey("start-delay"))
        {
            throw CommandFailure.Of(
                "operation-origin-and-delay",
                "Only one of resource operation options 'interval-origin', 'start-delay' can be used");
        }

        if (!options.ContainsKey("interval"))
        {
            options["interval"] = Name == "monitor" ? "60s" : "0s";
        }

        return new GivenOperation(Name, options);
    }

    private static CommandFailure InvalidValue(string name, string value, Message expected, Message? hint = null) =>
        CommandFailure.Of(
            "operation-value-invalid",
            $"'{value:value}' is not a valid {name:option} value, use {expected:expected}{hint:hint}",
            ReportCategory.ValueInvalid);
}
