using System.Diagnostics;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Client;
using Mainstay.Operations.Local;
using CibDocument = Mainstay.Cib.CibDocument;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>The CIB as a whole: <c>cluster cib</c>, <c>cib-push</c>, <c>cib-upgrade</c>, <c>edit</c>.</summary>
internal static class ClusterCib
{
    private static readonly string[] s_scopes =
    [
        "acls", "alerts", "configuration", "constraints", "crm_config", "fencing-topology", "nodes", "op_defaults", "resources",
            "rsc_defaults", "tags",
    ];

    /// <summary><c>cluster cib [FILE] [scope=SCOPE | --config]</c>.</summary>
    public static int Get(PcsSession session, IReadOnlyList<string> args)
    {
        var (files, options) = Words(session, args, "scope");
        if (files.Count > 1)
        {
            throw new UsageFailure();
        }

        var scope = Scope(session, options);
        XNode node = scope is null ? session.Cib
            : scope == "configuration" ? CibTree.Configuration(session.Cib)
            : CibTree.FindSection(session.Cib, scope) ?? throw CommandFailure.Of(
                "cib-scope-absent", $"unable to get cib, scope '{scope:scope}' not present in cib");
        var text = TextEncoding.Of(session.Context).MarkIfAmbiguous(CibXml.Print(node));
        if (files.Count == 0)
        {
            session.Out.Write(text);
            return 0;
        }

        try
        {
            File.WriteAllText(files[0], text);
            return 0;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "output-file-unwritable", $"Unable to write to file '{files[0]:file}': {e.Message:reason}");
        }
    }

    /// <summary><c>cluster cib-push FILE [diff-against=FILE | scope=SCOPE | --config]</c>.</summary>
    public static int Put(PcsSession session, IReadOnlyList<string> args)
    {
        var (files, options) = Words(session, args, "scope", "diff-against");
        if (files is not [var file])
        {
            throw new UsageFailure();
        }

        var scope = Scope(session, options);
        if (scope is not null && options.ContainsKey("diff-against"))
        {
            throw CommandFailure.Of("cib-push-scope-with-difference", "Cannot use both scope and diff-against");
        }

        var pushed = Read(session, file, scope);
        if (scope is null or "configuration" && !options.ContainsKey("diff-against")) RefuseForeign(session, pushed);
        var original = options.TryGetValue("diff-against", out var path) ? new CibFileSource(session.Context, path).Read() : null;
        var request = original is null ? Replacement(session, pushed, scope) : Difference(session, original, pushed);
        if (request is null)
        {
            session.Emit(Report.Info("cib-push-unchanged", "The new CIB contains no changes: nothing to push"));
            return 0;
        }

        if (session.Options.Has("wait")) session.RequireLive();
        if (scope is null or "configuration" or "resources") VolumeGuard.CheckChange(session, original ?? session.Cib, pushed);
        Send(session, request);
        session.Emit(Report.Info("cib-pushed", "CIB updated"));
        if (session.Options.Has("wait"))
        {
            ClusterWait.UntilIdle(session, session.Options["wait"]);
        }

        return 0;
    }

    /// <summary><c>cluster cib-upgrade</c>.</summary>
    public static int Upgrade(PcsSession session, IReadOnlyList<string> args)
    {
        var result = Cib.CibUpgrade.Upgrade(CibDocument.FromRoot(new XElement(session.Cib.Root!)));
        var problems = result.AllProblems.ToLookup(problem => problem.Severity == Cib.CibSeverity.Error);
        if (problems.Contains(true)) throw new CommandFailure([.. problems[true].Select(CibReports.Error)]);
        foreach (var change in problems[false]) session.Emit(CibReports.Warning(change));
        session.Cib.Root!.ReplaceWith(new XElement(result.Document.Root));
        session.Push(PcsPolicy.WholeConfiguration);
        session.Emit(Report.Info("cib-upgrade-done", "Cluster CIB has been upgraded to latest version"));
        return 0;
    }

    /// <summary><c>cluster edit [scope=SCOPE | --config]</c>. A text that is refused is kept, and named.</summary>
    public static int Edit(PcsSession session, IReadOnlyList<string> args)
    {
        var editor = session.Context.Environment("EDITOR") ?? throw CommandFailure.Of(
            "editor-variable-missing", "$EDITOR environment variable is not set");
        var file = Path.GetTempFileName();
        Get(session, [file, .. args]);
        var before = InputFile.Read(file);
        ProcessRunner.RunInteractive(new ProcessStartInfo("/bin/sh", ["-c", editor + " \"$1\"", "sh", file]));
        try
        {
            if (InputFile.Read(file).AsSpan().SequenceEqual(before))
            {
                session.Emit(Report.Info("cib-edit-unchanged", "CIB not updated, no changes detected"));
            }
            else Put(session, [file, .. args]);
        }
        catch (CommandFailure failure)
        {
            throw new CommandFailure([.. failure.Reports, Report.Error(
                "edited-text-kept", $"your text is kept in {file:file}")]);
        }

        File.Delete(file);
        return 0;
    }

    private static CibOperationRequest? Difference(PcsSession session, XDocument original, XDocument changed)
    {
        var patch = DraftPatch.Create(original.Root!, changed.Root!, session.Cib.Root!);
        return patch is null
            ? null
            : new CibOperationRequest
            {
                Operation = CibOperation.Patch,
                Xml = patch.ToString(SaveOptions.DisableFormatting),
                Client = session.Context.InvokedName
            };
    }

    private static CibOperationRequest Replacement(PcsSession session, XDocument pushed, string? scope)
    {
        if (scope is null)
        {
            RefuseOlder(session, pushed);
            return new CibOperationRequest
            {
                Operation = CibOperation.Replace,
                Xml = pushed.Root!.ToString(SaveOptions.DisableFormatting),
                Client = session.Context.InvokedName
            };
        }

        var element = pushed.Root!.Name == scope ? pushed.Root
            : scope == "configuration" ? CibTree.Configuration(pushed)
            : CibTree.FindSection(pushed, scope) ?? throw CommandFailure.Of(
                "cib-push-scope-absent", $"unable to push cib, scope '{scope:scope}' not present in new cib");
        return new CibOperationRequest
        {
            Operation = CibOperation.Replace,
            Scope = scope,
            Xml = element.ToString(SaveOptions.DisableFormatting),
            Client = session.Context.InvokedName,
        };
    }

    /// <summary>With a mistyped name, <c>-f</c> begins an empty file. A script that writes its whole file keeps the resources.</summary>
    private static void RefuseForeign(PcsSession session, XDocument pushed)
    {
        if (!session.IsLive || session.Options.Force || pushed.Descendants("nodes").Elements().Any()) return;
        var present = CibTree.Resources(session.Cib).Select(resource => resource.Id()).ToHashSet(StringComparer.Ordinal);
        if (present.Count == 0 || present.Overlaps(pushed.Descendants("primitive").Select(resource => resource.Id()))) return;
        var error = Report.Error(
            "cib-push-foreign",
            "the file has no node and no resource of this cluster, so it would delete all services: "
            + "begin with a file from 'cluster cib FILE'");
        throw new CommandFailure(error.AsForceable());
    }

    private static void RefuseOlder(PcsSession session, XDocument pushed)
    {
        var live = CibDocument.FromRoot(new XElement(session.Cib.Root!)).Version;
        var file = CibDocument.FromRoot(new XElement(pushed.Root!)).Version;
        if (file.CompareTo(live) < 0)
        {
            throw CommandFailure.Of(
                "cib-push-outdated",
                $"Unable to push to the CIB because it has changed since the file was made (file "
                + $"{file:fileVersion}, cluster {live:clusterVersion}); use diff-against=ORIGINAL to apply your "
                + $"changes only, or --config to overwrite the configuration");
        }
    }

    /// <summary>A whole CIB, or with a scope also that section alone, as <c>cluster cib scope=</c> writes it.</summary>
    private static XDocument Read(PcsSession session, string file, string? scope)
    {
        try
        {
            var (content, title) = (InputFile.Read(session.Context, file), InputFile.Title(file));
            return scope is not null && Cib.CibReader.Read(content, title).Document is { } section && section.Root!.Name == scope
                ? section
                : CibXml.Load(content, title);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "cib-file-unreadable", $"unable to load cib from '{file:file}': {e.Message:reason}");
        }
    }

    private static void Send(PcsSession session, CibOperationRequest request)
    {
        if (session.Store is CibLiveSource cluster)
        {
            foreach (var ignored in cluster.Send(request))
            {
                session.Emit(new Report(ReportSeverity.Warning, ignored));
            }

            return;
        }

        var kind = request.Operation == CibOperation.Patch ? Cib.CibOperationKind.Patch : Cib.CibOperationKind.Replace;
        var result = session.Store.Apply(
            CibDocument.FromRoot(new XElement(session.Cib.Root!)),
            new Cib.CibRequest(kind) { Scope = request.Scope, Input = XElement.Parse(request.Xml!) },
            session.Context.Environment("CIB_user"));
        if (!result.IsOk)
        {
            throw new CommandFailure([Report.Error(
                "cib-push-refused",
                $"unable to push cib: {result.Reason:reason}"), .. result.Problems.Select(CibReports.Error)]);
        }

        foreach (var ignored in result.Problems) session.Emit(CibReports.Warning(ignored));
    }

    private static (List<string> Files, Dictionary<string, string> Options) Words(PcsSession session, IReadOnlyList<string> args,
        params string[] allowed)
    {
        var isOption = args.ToLookup(a =>
            a.StartsWith("scope=", StringComparison.Ordinal) || a.StartsWith("diff-against=", StringComparison.Ordinal));
        var options = PcsArguments.Pairs(isOption[true]);
        PcsArguments.CheckNames(options.Keys, allowed, "");
        return ([.. isOption[false]], options);
    }

    private static string? Scope(PcsSession session, Dictionary<string, string> options)
    {
        if (session.Options.Has("config"))
        {
            return options.ContainsKey("scope") ? throw CommandFailure.Of(
                "cib-scope-with-config", "Cannot use both --config and scope") : "configuration";
        }

        if (!options.TryGetValue("scope", out var scope))
        {
            return null;
        }

        return s_scopes.Contains(scope, StringComparer.Ordinal)
            ? scope
            : throw CommandFailure.Of(
                "cib-scope-unknown",
                $"invalid CIB scope '{scope:scope}', use "
                + $"{OptionNames.Quoted(s_scopes):allowed}{Suggestion.For(scope, s_scopes):hint}");
    }
}
