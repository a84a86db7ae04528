using Mainstay.Operations.Changes;
using Mainstay.Operations.Fencing;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith update-scsi-devices</c>.</summary>
internal static class ScsiDisksCommand
{
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var device, _, _, ..]) throw new UsageFailure();
        var words = Parse(args.Skip(1));
        var update = new ScsiDiskUpdate(session.Context, device);
        var before = update.ReadDisks(session.Cib);
        var after = Apply(session, words, before);
        if (session.Options.Has("dry-run") || !session.IsLive)
        {
            update.SetDisks(session.Cib, after);
            session.Push();
            return 0;
        }

        update.Run(before, after);
        return 0;
    }

    /// <summary>The plain edit would predict the restarts that this command avoids, so the plan only names the disks.</summary>
    public static StepRequest Plan(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var device, _, _, ..]) throw new UsageFailure();
        var before = new ScsiDiskUpdate(session.Context, device).ReadDisks(session.Cib);
        var disks = Message.Join(ListStyle.And, Apply(session, Parse(args.Skip(1)), before));
        session.Emit(Report.Info("preview-scsi-disks", $"{device:device} would use {disks:disks}."));
        return new UnpredictedStep();
    }

    /// <summary>Groups the disks by the keyword before them.</summary>
    private static ILookup<string, string> Parse(IEnumerable<string> args)
    {
        var disks = new List<(string Keyword, string Path)>();
        string? keyword = null;
        foreach (var word in args)
        {
            if (word is "set" or "add" or "delete" or "remove") keyword = word == "remove" ? "delete" : word;
            else if (keyword is null || word.Length == 0 || word.Contains(',')) throw new UsageFailure();
            else disks.Add((keyword, word));
        }

        var words = disks.Distinct().ToLookup(disk => disk.Keyword, disk => disk.Path, StringComparer.Ordinal);
        if (words.Count == 0 || (words.Contains("set") && words.Count > 1)) throw new UsageFailure();
        return words;
    }

    private static string[] Apply(PcsSession session, ILookup<string, string> words, string[] before)
    {
        if (words.Contains("set")) return [.. words["set"]];
        foreach (var present in words["add"].Intersect(before, StringComparer.Ordinal))
        {
            var failure = CommandFailure.Of(
                "scsi-disk-present", $"the fence device already has the disk '{present:id}'", ReportCategory.AlreadyExists);
            RefuseUnlessRepeated(session, failure);
        }

        foreach (var absent in words["delete"].Except(before, StringComparer.Ordinal))
        {
            var failure = CommandFailure.Of("scsi-disk-absent", $"the fence device has no disk '{absent:id}'", ReportCategory.NotFound);
            RefuseUnlessRepeated(session, failure);
        }

        var added = words["add"].Except(before, StringComparer.Ordinal);
        string[] after = [.. before.Except(words["delete"], StringComparer.Ordinal), .. added];
        return after.Length > 0 ? after : throw CommandFailure.Of("scsi-disk-last", "the fence device needs at least one disk");
    }

    /// <summary>A killed update has stored its disks already, and the same command has to be able to finish it.</summary>
    private static void RefuseUnlessRepeated(PcsSession session, CommandFailure failure)
    {
        if (!ScsiDiskUpdate.IsUnfinished(session.Cib, session.Context.Now)) throw failure;
        session.Emit(new Report(ReportSeverity.Warning, failure.Reason));
    }
}
