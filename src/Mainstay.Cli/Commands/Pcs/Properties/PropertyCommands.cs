using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Cib;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Scripts;

namespace Mainstay.Cli.Commands.Pcs.Properties;

/// <summary><c>property ...</c> (spec/cli-pcs.md section 10).</summary>
internal static class PropertyCommands
{
    /// <summary><c>property config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        RefuseForce(session);
        session.Options.CheckExclusive("all", "defaults");
        if (new[] { "all", "defaults", "output-format" }.Count(session.Options.Has) + Math.Min(1, args.Count) > 1)
        {
            session.Emit(Report.Warning(
                "property-views-exclusive",
                "Only one of --all, --defaults, --output-format and names of properties can be used"));
        }

        if (session.Options.Has("defaults"))
        {
            return Defaults(session, args);
        }

        if (session.ShowsTables && !session.Options.Has("all"))
        {
            return session.Show([OptionListings.Properties(session.Cib, args)]);
        }

        var sets = ClusterProperties.Shown(session).ToList();
        switch (session.OutputFormat)
        {
            case "json":
                session.Out.WriteLine(Json.Line(Json.Object(("nvsets", Json.Array(sets.Select(set => ResourceConfigJson.NvSet(set)))))));
                break;
            case "cmd":
                session.Out.Write(ShellScript.Join(SettingScripts.Properties(sets)));
                break;
            default:
                var text = new StringBuilder();
                foreach (var line in ClusterProperties.Lines(session, args))
                {
                    text.Append(line).Append('\n');
                }

                session.Out.Write(text.ToString());
                if (session.Options.Has("all"))
                {
                    var set = sets.SelectMany(NvSetEditor.Pairs).Select(p => p.Key).ToHashSet(StringComparer.Ordinal);
                    PrintDefaults(session, o => !set.Contains(o.Name));
                }

                break;
        }

        return 0;
    }

    // Gone from pcs 0.12, but Puppet and Salt read it, in the form of its day (spec/automation.md section 2).
    /// <summary><c>property show</c>.</summary>
    public static int ShowAsBefore(PcsSession session, IReadOnlyList<string> names) => session.Print(ClusterProperties.Shown(session)
        .SelectMany(NvSetEditor.Pairs).Where(pair => names.Count == 0 || names.Contains(pair.Key, StringComparer.Ordinal)).ByName()
        .Select(pair => $" {pair.Key}: {pair.Value}").Prepend("Cluster Properties:"));

    /// <summary><c>property defaults</c>.</summary>
    public static int Defaults(PcsSession session, IReadOnlyList<string> args)
    {
        RefuseForce(session);
        foreach (var name in args)
        {
            Find(name);
        }

        PrintDefaults(session, o => args.Count == 0 || args.Contains(o.Name, StringComparer.Ordinal));
        return 0;
    }

    private static void RefuseForce(PcsSession session)
    {
        if (session.Options.Force) session.Emit(Report.Warning(
            "force-has-no-effect", "Specified option '--force' is not supported in this command"));
    }

    private static void PrintDefaults(PcsSession session, Func<ClusterOption, bool> shown)
    {
        var text = new StringBuilder();
        foreach (var option in ClusterOptions.All.Where(o => o.Default is not null && shown(o))
            .OrderBy(o => o.Name, StringComparer.Ordinal))
        {
            text.Append($"{option.Name}={option.Default}\n");
        }

        session.Out.Write(text.ToString());
    }

    /// <summary><c>property describe</c>.</summary>
    public static int Describe(PcsSession session, IReadOnlyList<string> args)
    {
        RefuseForce(session);
        if (session.WantsJson)
        {
            if (args.Count > 0) throw CommandFailure.Of(
                "property-filter-with-json", "property filtering is not supported with --output-format=json");
            var described = ClusterOptions.All.Select(option => Json.Object(
                ("name", option.Name), ("shortdesc", option.Expected), ("type", option.Type.ToString().ToLowerInvariant()),
                ("default", option.Default),
                ("enum_values", option.Choices is { } words ? Json.Array(words.Select(w => (JsonNode)w)) : null)));
            return session.Print([Json.Line(Json.Object(
                ("properties_metadata", Json.Array(described)),
                ("readonly_properties", Json.Array(PropertyChecks.ReadOnlyNames.Select(name => (JsonNode)name)))))]);
        }

        var options = args.Count == 0 ? [.. ClusterOptions.All] : args.Select(Find).ToList();
        var text = new StringBuilder();
        foreach (var option in options.OrderBy(o => o.Name, StringComparer.Ordinal))
        {
            text.Append($"{option.Name}\n  Expected: {option.Expected}\n");
            text.Append(option.Default is null ? "" : $"  Default: {option.Default}\n");
        }

        session.Out.Write(text.ToString());
        return 0;
    }

    /// <summary><c>property set</c>.</summary>
    public static int Set(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        var pairs = PcsArguments.Pairs(args);
        session.Judge(pairs.Keys.Select(PropertyChecks.CheckWritable).OfType<Report>());

        // An old name also sets the new one, unless this command removes the new one.
        foreach (var (name, value) in pairs.OrderBy(pair => pair.Value.Length > 0))
        {
            PropertyEdits.Set(session, name, value);
        }

        if (pairs.GetValueOrDefault("stonith-enabled") is "false" or "0" or "no" or "off")
        {
            session.Emit(Report.Warning(
                "fencing-switched-off",
                "fencing is switched off: the cluster cannot isolate a node that stops responding, so shared data is at risk"));
        }

        session.Push();
        return 0;
    }

    /// <summary><c>property unset</c>.</summary>
    public static int Unset(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        session.Judge(args.Select(PropertyChecks.CheckWritable).OfType<Report>());
        foreach (var name in args)
        {
            if (ClusterProperties.Value(session.Cib, name) is null)
            {
                session.Overridable(Report.Error(
                    "property-not-set",
                    $"Cannot remove property '{name:option}', it is not present in property set "
                    + $"'{PropertyEdits.SetId:set}'"));
            }

            PropertyEdits.Set(session, name, "");
        }

        session.Push();
        return 0;
    }

    private static IEnumerable<string> Known() =>
        ClusterOptions.Names.Except(PropertyChecks.ReadOnlyNames, StringComparer.Ordinal);

    private static ClusterOption Find(string name) => ClusterOptions.Find(name)
        ?? throw CommandFailure.Of(
            "property-not-described",
            $"No description for property: '{name:option}'{Suggestion.For(name, Known()):hint}");
}
