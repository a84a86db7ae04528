using System.Globalization;
using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>Values with stray characters, and slips in the settings of alerts, nodes, monitors and clones.</summary>
internal static class DoubtfulValues
{
    private static readonly string[] s_nodeSwitches = ["standby", "maintenance"];

    private static readonly ClusterOption s_count = new("count", ClusterOptionType.Integer, Default: null, Minimum: 0);

    private static readonly ClusterOption s_provides =
        new("provides", ClusterOptionType.Choice, Default: null, Choices: ["unfencing"]);

    private static readonly ClusterOption[] s_alertOptions =
    [
        new("enabled", ClusterOptionType.Boolean, "true"),
        new("timeout", ClusterOptionType.Duration, "30s"),
        new("timestamp-format", ClusterOptionType.Text, Default: null),
    ];

    /// <summary>A timeout below a second is usually a wrong unit. A stop that runs into it gets its node fenced.</summary>
    public static CibProblem? OfOperation(XElement operation)
    {
        if (operation.Value("name") != "stop" || operation.Value("timeout") is not { } timeout) return null;
        if (!Interval.TryParse(timeout, out var milliseconds) || milliseconds is <= 0 or >= 1000) return null;
        return CibProblem.Warning(
            operation,
            Message.Of("stop-timeout-tiny", $"a stop may take only {timeout:value}, and a slower one gets its node fenced"),
            Message.Of("advice-stop-timeout", "give the timeout in seconds, as in 'timeout=60s'"));
    }

    /// <summary>The value may be a password, so the warning does not repeat it.</summary>
    public static CibProblem? OfStrayCharacters(XElement pair, string name, string value)
    {
        if (value.EndsWith('\r'))
        {
            return CibProblem.Warning(
                pair,
                Message.Of("value-carriage-return", $"the value of {name:option} ends in a carriage return"),
                Message.Of("advice-unix-line-ends", "save the script with Unix line ends, and set the value again"));
        }

        // A value of blanks only is meant, for example as a separator. Around a list or a description they do no harm.
        var isHarmless = name == "description" || name.EndsWith("list", StringComparison.Ordinal);
        var trimmed = value.AsSpan().Trim(" \t");
        if (trimmed.Length > 0 && trimmed.Length < value.Length && !isHarmless)
        {
            return CibProblem.Warning(
                pair,
                Message.Of("value-outer-space", $"the value of {name:option} begins or ends with a space"),
                Message.Of("advice-remove-space", "remove the space unless it belongs to the value"));
        }

        if (value is not ['=', not '=', ..] || name.Contains("pass", StringComparison.OrdinalIgnoreCase)) return null;
        return CibProblem.Warning(
            pair,
            Message.Of("value-equals-sign", $"the value of {name:option} begins with '='"),
            Message.Of("advice-one-equals-sign", "write one '=' between the name and the value"));
    }

    public static CibProblem? OfPair(XElement pair, string name, string value)
    {
        var set = pair.Parent!;
        if (set.Is("utilization")) return OfUtilization(pair, name, value);
        return (set.Parent?.Name.LocalName, set.Is("meta_attributes")) switch
        {
            ("op", _) when name == "OCF_CHECK_LEVEL" => OfValue(pair, name, value, s_count),
            ("alert" or "recipient", true) => OfAlertOption(pair, name, value),
            ("node", false) => OfNodeAttribute(pair, name),
            ("primitive" or "template", true) when name == "provides" => OfValue(pair, name, value, s_provides),
            _ => null,
        };
    }

    public static CibProblem? OfClone(XElement clone, IdIndex ids)
    {
        if (Number("clone-max") is not { } copies) return null;
        if (copies > ResourceOptionTable.InstancesMax)
        {
            return CibProblem.Warning(
                clone,
                Message.Of(
                    "clone-max-too-large",
                    $"clone-max is {copies:copies}, but the cluster runs only {ResourceOptionTable.InstancesMax:limit} copies"),
                Message.Of("advice-clone-max", "lower clone-max"));
        }

        if ((Number("promoted-max") ?? Number("master-max")) is not { } promoted) return null;

        // People set clone-max to 0 to stop all copies for a while.
        if (copies == 0 || promoted <= copies) return null;
        return CibProblem.Warning(
            clone,
            Message.Of(
                "promoted-max-too-large",
                $"{promoted:promoted} copies cannot be promoted, because clone-max is {copies:copies}"),
            Message.Of("advice-promoted-max", "lower promoted-max or raise clone-max"));

        long? Number(string name)
        {
            var setting = new EffectiveResource(clone, ids).Settings(EffectiveResource.MetaSet)
                .FirstOrDefault(candidate => candidate.Name == name && !candidate.IsConditional);
            return IntegerText.TryReadWhole(setting?.Value, out var number) ? number : null;
        }
    }

    /// <summary>The warning about a value that every tool accepts, although it means nothing.</summary>
    public static CibProblem WithoutEffect(XElement pair, string name, string value, Message advice) =>
        CibProblem.Warning(
            pair, Message.Of("value-without-effect", $"'{value:value}' is not a valid value of {name:option}"), advice);

    private static CibProblem? OfValue(XElement pair, string name, string value, ClusterOption option) =>
        option.IsValid(value) ? null : WithoutEffect(pair, name, value, MistypedSettings.Use(option));

    private static CibProblem? OfUtilization(XElement pair, string name, string value)
    {
        if (int.TryParse(value, CultureInfo.InvariantCulture, out _)) return null;
        return CibProblem.Warning(
            pair,
            Message.Of(
                "utilization-not-integer",
                $"Value of utilization attribute must be integer: '{name:option}={value:value}'"),
            Message.Of("advice-digits-only", "write the number with digits only"));
    }

    private static CibProblem? OfAlertOption(XElement pair, string name, string value)
    {
        if (Array.Find(s_alertOptions, option => option.Name == name) is { } known)
        {
            return OfValue(pair, name, value, known);
        }

        var meant = Suggestion.Nearest(name, s_alertOptions.Select(option => option.Name));
        return meant is null ? null : MistypedSettings.Misspelt(pair, name, meant);
    }

    // Users invent node attributes freely, so "standby_dc" is no slip.
    private static CibProblem? OfNodeAttribute(XElement pair, string name)
    {
        var meant = Suggestion.Nearest(name, s_nodeSwitches.Where(known => Math.Abs(known.Length - name.Length) <= 1));
        return meant is null ? null : MistypedSettings.Misspelt(pair, name, meant);
    }
}
