using System.Text.Json;

namespace Mainstay.Databases.Adoption;

/// <summary>Does the work of <c>mainstay database</c> on this host.</summary>
internal static class DatabaseHost
{
    private static readonly DatabaseHostAnswer s_done = new([], []);

    public static string Serve(string json)
    {
        var request = KeeperJson.TryRead(json, DatabaseJson.Default.DatabaseHostRequest);
        DatabaseHostAnswer answer;
        try
        {
            answer = (KeeperNames.IsValid(request?.Database) ? request : null) switch
            {
                DatabaseHostRequest.InspectSource inspect => ServerInspection.OfSource(inspect),
                DatabaseHostRequest.InspectStandby inspect => ServerInspection.OfStandby(inspect),
                DatabaseHostRequest.Prepare prepare => Prepare(prepare),
                DatabaseHostRequest.Release release => Release(release),
                DatabaseHostRequest.ChangePassword change => ChangePassword(change),
                _ =>
                    throw new KeeperException(Message.Of("database-request-unknown", "the host runs another release: upgrade all nodes")),
            };
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            answer = new DatabaseHostAnswer([KeeperException.ReasonOf(error, request?.Password)], []);
        }

        return JsonSerializer.Serialize(answer, DatabaseJson.Default.DatabaseHostAnswer);
    }

    /// <summary>
    /// Stops a server that still runs outside the cluster. The resource's start does this, so an interrupted command leaves no
    /// database stopped.
    /// </summary>
    public static CopyNote TakeOver(LocalDatabase database, CopyNote note, TimeSpan patience)
    {
        if (!note.AwaitsAdoption) return note;
        var unit = DistributionUnit.Of(database.Server);
        unit?.Block(database.Name);
        unit?.Stop(patience / 2);
        database.Process.Stop(patience / 2);
        var adopted = note with { AwaitsAdoption = false };
        database.Note.Write(adopted);
        return adopted;
    }

    private static DatabaseHostAnswer Prepare(DatabaseHostRequest.Prepare request)
    {
        var database = new LocalDatabase(request.Database, request.Server, request.Password ?? "");
        var earlier = database.Note.Read();
        if (request.Role == PreparedRole.Copy && (!database.HasData || earlier is { AwaitsAdoption: false, Stage: >= CopyStage.Outgoing }))
        {
            throw NotWhole(database);
        }

        if (request.Role == PreparedRole.Source) ServerAdoption.Of(database, request).CreateAccounts();
        else if (earlier is { AwaitsAdoption: false } && request.KeepsAdopted) return s_done;
        var files = new SettingsFiles(database);
        foreach (var file in request.Files) files.Replace(file);
        if (request.Role == PreparedRole.Copy) ServerAdoption.Of(database, request).AdmitAccounts();
        var stage = request.Role == PreparedRole.Empty ? CopyStage.Outgoing : CopyStage.Complete;
        database.Note.Write(new CopyNote(CopyNote.CurrentFormat, request.Server, stage) { AwaitsAdoption = true });
        return s_done;
    }

    private static DatabaseHostAnswer ChangePassword(DatabaseHostRequest.ChangePassword request)
    {
        var old = new LocalDatabase(request.Database, request.Server, request.Password ?? "");
        var change = new PasswordChange(old, new LocalDatabase(request.Database, request.Server, request.NewPassword));
        if (request.Step == PasswordStep.Apply) change.Apply();
        return s_done with { HasNewPassword = request.Step == PasswordStep.Await ? change.Await() : change.HasArrived() };
    }

    /// <summary>A standby keeps its data and its blocked unit, so that nobody starts an outdated copy by accident.</summary>
    private static DatabaseHostAnswer Release(DatabaseHostRequest.Release request)
    {
        if (new CopyNoteFile(request.Database).Read() is not { } note) return s_done;
        if (File.Exists(new KeeperFiles(LocalDatabase.RunRoot, request.Database).Started))
        {
            throw new KeeperException(Message.Of(
                "database-still-running", "the cluster has not stopped the server yet: repeat the command"));
        }

        var database = new LocalDatabase(request.Database, request.Server ?? note.Server, request.Password ?? "");
        if (request.IsPrimary && !database.HasData) throw NotWhole(database);
        var warnings = request.IsPrimary ? RestorePlainServer(database, ServerAdoption.Of(database, request)) : [];
        database.Note.Delete();
        return new DatabaseHostAnswer([], warnings);
    }

    private static KeeperException NotWhole(LocalDatabase database) =>
        new(Message.Of("database-copy-not-whole", $"{database.Server.DataFolder:path} has no whole database"));

    private static void StartUnit(DistributionUnit unit)
    {
        try
        {
            unit.UnblockAndStart();
        }
        catch (KeeperException failure)
        {
            throw new KeeperException(Message.Of(
                "database-plain-start-failed",
                $"the plain server has not started: see its log, remove the cause, and run 'mainstay database release' again. "
                + $"{failure.Reason:reason}"));
        }
    }

    private static List<Message> RestorePlainServer(LocalDatabase database, ServerAdoption adoption)
    {
        var warnings = new List<Message>();
        var arguments = adoption.PreparePlainStart();
        if (DistributionUnit.Of(database.Server) is { } unit)
        {
            StartUnit(unit);
        }
        else if (database.Process.Main is null)
        {
            database.Process.Launch(arguments);
            warnings.Add(Message.Of("database-without-unit", "the server has no systemd unit: restart it in your usual way"));
        }

        Message? failure = null;
        Waiter.Uninterrupted.Until(TimeSpan.FromSeconds(30), TryDropAccounts, TimeSpan.FromMilliseconds(500));
        if (failure is null) return warnings;
        return [.. warnings, Message.Of("database-accounts-left", $"the accounts named mainstay_* were not dropped: {failure:reason}")];

        bool TryDropAccounts()
        {
            try
            {
                adoption.DropAccounts();
                failure = null;
            }
            catch (Exception error) when (KeeperException.IsExpected(error))
            {
                failure = KeeperException.ReasonOf(error, database.Password);
            }

            return failure is null;
        }
    }
}
