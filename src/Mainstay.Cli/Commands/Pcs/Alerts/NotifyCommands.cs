using System.Globalization;
using Mainstay.Api;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Local;
using Mainstay.Operations.Notifications;

namespace Mainstay.Cli.Commands.Pcs.Alerts;

/// <summary><c>notify ...</c> (docs/operations/notifications.md).</summary>
internal static class NotifyCommands
{
    private const string FileEnding = "-file";

    /// <summary><c>notify add</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        var destination = ReadDestination(session, args);
        new DestinationStore(session.Context).Add(destination);
        session.Emit(Report.Info(
            "notify-added",
            $"The destination '{destination.Name:id}' leads to {destination.Target():target}. "
            + $"Try it: mainstay notify test {destination.Name:id}"));
        return 0;
    }

    /// <summary><c>notify add --preview</c>.</summary>
    public static StepRequest PlanAdd(PcsSession session, IReadOnlyList<string> args)
    {
        var destination = ReadDestination(session, args);
        session.Emit(Report.Info(
            "notify-plan-add",
            $"All nodes will store the destination '{destination.Name:id}', which leads to {destination.Target():target}."));
        return new UnpredictedStep();
    }

    /// <summary><c>notify remove</c>.</summary>
    public static int Remove(PcsSession session, IReadOnlyList<string> args)
    {
        var name = ReadKnownName(session, args);
        new DestinationStore(session.Context).Remove(name);
        return 0;
    }

    /// <summary><c>notify remove --preview</c>.</summary>
    public static StepRequest PlanRemove(PcsSession session, IReadOnlyList<string> args)
    {
        var name = ReadKnownName(session, args);
        session.Emit(Report.Info("notify-plan-remove", $"All nodes will forget the destination '{name:id}'."));
        return new UnpredictedStep();
    }

    /// <summary><c>notify list</c>.</summary>
    public static int List(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        RequireAccess(session);
        IReadOnlyList<DestinationView> views = new DestinationStore(session.Context).Views();
        if (session.WantsJson) return session.Print([ContractJson.Write(views)]);
        if (views.Count == 0) return session.Print(["There is no destination. Add one with 'mainstay notify add'."]);
        return session.Print(views.SelectMany(Lines));
    }

    /// <summary><c>notify test</c>.</summary>
    public static int Test(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        RequireAccess(session);
        var name = args is [var given] ? given : null;
        var wantsJson = session.WantsJson;
        var isLocal = session.Options.Has("local");

        // Another node asks in this form, and has to get an answer for a destination that this node lacks.
        if (isLocal && !wantsJson) new DestinationStore(session.Context).Select(name);
        var outcomes = isLocal ? NotificationTest.FromThisNode(session.Context, name) : NotificationTest.FromAllNodes(session.Hosts, name);
        session.Print(wantsJson ? [NotificationJson.Write(outcomes)] : outcomes.Select(Line));
        var failures = outcomes.Count(outcome => outcome.Problem is not null);
        if (failures == 0) return 0;
        throw CommandFailure.Of("notify-test-failed", $"{failures:count} of {outcomes.Count:total} tests have failed");
    }

    /// <summary><c>notify deliver</c>.</summary>
    public static int Deliver(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var pause = LiveNotifierHost.RunRound(session.Context);
        return session.Print([Math.Ceiling(pause.TotalSeconds).ToString(CultureInfo.InvariantCulture)]);
    }

    private static void RequireAccess(PcsSession session)
    {
        session.RequireLive();
        if (!UserAcls.ApplyTo(session.Context, session.Context.Environment("CIB_user"))) return;
        throw CommandFailure.Of("notify-under-acls", "while access control lists are on, only root and hacluster may use notifications");
    }

    private static string Line(TestOutcome outcome) =>
        $"{outcome.Node} -> {outcome.Destination}: " + (outcome.Problem is { } problem ? $"failed: {problem}" : "delivered");

    private static IEnumerable<string> Lines(DestinationView view)
    {
        yield return $"{view.Name}: {Destination.WordOf(view.Kind)} to {view.Target}";
        if (view.Waiting > 0) yield return $"    messages that wait: {view.Waiting}";
        if (view.Failure is not { } failure) yield break;
        yield return $"    failing since {Notification.TimeText(failure.Since)}, last on {failure.Node}: {failure.Reason}";
    }

    private static string ReadKnownName(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        RequireAccess(session);
        new DestinationStore(session.Context).CheckExists(name);
        return name;
    }

    private static Destination ReadDestination(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        RequireAccess(session);
        var kinds = Enum.GetValues<DestinationKind>().ToDictionary(Destination.WordOf, StringComparer.Ordinal);
        if (!kinds.TryGetValue(args[0], out var kind))
        {
            throw CommandFailure.Of(
                "notify-kind-unknown",
                $"the first word must be the kind of the destination: {Message.Join(ListStyle.Or, kinds.Keys):kinds}");
        }

        var name = session.Options["name"] ?? args[0];
        new DestinationStore(session.Context).CheckRoomFor(name, replaces: session.IsForced);
        var settings = ReadSettings(session.Context, kind, args.Skip(1));
        if (kind != DestinationKind.Mail) AskIfMissing(session.Context, settings, "url", "URL");
        if (settings.ContainsKey("user")) AskIfMissing(session.Context, settings, "password", "Password");
        return new DestinationReader(kind, settings).Read(name, session.Context.Now.ToUnixTimeMilliseconds());
    }

    // A word that is no setting may be a pasted URL, so the error names only its position.
    private static Dictionary<string, string> ReadSettings(ToolContext context, DestinationKind kind, IEnumerable<string> words)
    {
        var known = DestinationReader.NamesOf(kind);
        var settings = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (index, word) in words.Index())
        {
            var parts = word.Split('=', 2);
            var isFile = parts[0].EndsWith(FileEnding, StringComparison.Ordinal);
            var name = isFile ? parts[0][..^FileEnding.Length] : parts[0];
            if (parts.Length < 2 || !known.Contains(name, StringComparer.Ordinal) || settings.ContainsKey(name))
            {
                throw CommandFailure.Of(
                    "notify-setting-unknown",
                    $"setting {index + 1:number} is unknown or repeated: write NAME=VALUE with {Message.Join(ListStyle.Or, known):names}");
            }

            settings[name] = isFile ? InputFile.ReadText(context, parts[1]).TrimEnd('\n', '\r') : parts[1];
        }

        return settings;
    }

    private static void AskIfMissing(ToolContext context, Dictionary<string, string> settings, string name, string prompt)
    {
        if (settings.ContainsKey(name) || !context.IsTyped) return;
        context.Error.Write(prompt + ": ");
        settings[name] = LoginPrompt.ReadWithoutEcho(context);
    }
}
