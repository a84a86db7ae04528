using System.Diagnostics;
using Mainstay.Agents;
using Mainstay.Databases.Keeping;
using static Mainstay.Keeping.AgentVariables;

namespace Mainstay.Databases.Agent;

/// <summary>
/// The OCF actions. They only tell the keeper its role, so that recovery, rewinds and copies need not fit into a timeout. An
/// instance counts as running while it has a keeper. Demotion and stop also work without one.
/// </summary>
internal sealed class DatabaseAgent
{
    private static readonly TimeSpan s_startPhase = TimeSpan.FromSeconds(10);

    private readonly LocalDatabase _database;
    private readonly KeeperFiles _files;
    private readonly DatabaseKeeperClient _keeper;
    private readonly TimeSpan _timeout;
    private readonly bool _hasValidParameters;

    private DatabaseAgent(LocalDatabase database, DatabasePolicy policy, bool hasValidParameters)
    {
        _hasValidParameters = hasValidParameters;
        _database = database;
        _files = database.Keeper;
        _keeper = new DatabaseKeeperClient(database, policy);
        _timeout = AgentVariables.Timeout;
    }

    public static int Run(DatabaseEngine engine, string action)
    {
        if (action == "meta-data")
        {
            Console.WriteLine(DatabaseAgentMetadata.Of(engine));
            return OcfExitCode.Success;
        }

        var parameters = new DatabaseParameters(AgentVariables.Parameter);
        var database = LocalDatabase.OfAgent(parameters, engine);
        var canStart = parameters.Problems.Count == 0;

        // A mistyped policy has its default, because an error here would stop the database on all nodes.
        var agent = new DatabaseAgent(database, parameters.ReadPolicy(), canStart);
        try
        {
            return action switch
            {
                "validate-all" =>
                    parameters.Problems is [var first, ..] ? Fail(first.Text, OcfExitCode.NotConfigured) : OcfExitCode.Success,
                "start" => canStart ? agent.Start() : Fail(parameters.Problems[0].Text, OcfExitCode.NotConfigured),
                "stop" => agent.Stop(),
                "monitor" => agent.Monitor(),
                "promote" => agent.Promote(),
                "demote" => agent.Demote(),
                "reload-agent" => agent.Reload(),
                "notify" => OcfExitCode.Success,
                _ => OcfExitCode.Unimplemented,
            };
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return Fail(KeeperException.ReasonOf(error, database.Password).Text);
        }
    }

    private static void Remove(string file)
    {
        if (File.Exists(file)) File.Delete(file);
    }

    private int Start()
    {
        var begun = Stopwatch.GetTimestamp();
        if (_database.Note.Read() is { } note) Adoption.DatabaseHost.TakeOver(_database, note, _timeout / 2);
        _database.CreateRunFolder();
        Directory.CreateDirectory(_files.Folder, LocalDatabase.PrivateFolder);
        new StartedSettings(_files).Write(_database.Server);

        // A failed start keeps the node out for minutes, so a slow host gets nearly all of the timeout.
        var rest = (_timeout * 0.9) - Stopwatch.GetElapsedTime(begun);
        return _keeper.Await(rest, answer => answer.IsPublished) is null ? Fail(FailureReason()) : OcfExitCode.Success;
    }

    private int Stop()
    {
        _keeper.Kill();
        if (File.Exists(_files.Promoted)) Demote();
        if (OwnsServer()) _database.Process.Stop(StopPatience());
        DataSeal.RenewAfterStop(_database);
        new KeeperLink(_database.Name).Withdraw();
        if (Directory.Exists(_files.Folder)) Directory.Delete(_database.InRun(""), recursive: true);
        new Systemd.UnitListeners(_database).Remove();
        return OcfExitCode.Success;
    }

    /// <summary>
    /// MariaDB can hang if it gets the signal during its start, which would delay a restart of the database. A server that has only just
    /// started has little to recover after a kill.
    /// </summary>
    private TimeSpan StopPatience()
    {
        var usual = _timeout / 2;
        var age = DateTime.UtcNow - File.GetLastWriteTimeUtc(_files.Started);
        var mayHang = _database.Server.Engine == DatabaseEngine.MariaDB && age.Duration() < s_startPhase;
        return mayHang && s_startPhase < usual ? s_startPhase : usual;
    }

    private int Monitor()
    {
        if (!File.Exists(_files.Started))
        {
            if (OwnsServer() && _database.Process.IsPresent()) return Fail("the server was started outside the cluster");
            new KeeperLink(_database.Name).Withdraw();
            return OcfExitCode.NotRunning;
        }

        _keeper.RenewsProgram = true;
        if (!IsProbe) ApplyMissedChange();

        // A manager that has just restarted needs the score before this result, or it would demote the primary.
        var answer = _keeper.Await(_timeout / 2, answer => answer.IsPublished);
        if (answer is null && !File.Exists(_files.Failed))
        {
            _keeper.Kill();
            answer = _keeper.Await(_timeout / 3, answer => answer.IsPublished);
        }

        var isPromoted = File.Exists(_files.Promoted);
        if (answer is not null && !File.Exists(_files.Failed)) return isPromoted ? OcfExitCode.RunningPromoted : OcfExitCode.Success;
        return Fail(FailureReason(), isPromoted ? OcfExitCode.FailedPromoted : OcfExitCode.Generic);
    }

    /// <summary>Stops a standby that runs with outdated parameters. The next keeper starts it with the present ones.</summary>
    private void ApplyMissedChange()
    {
        const int ShareOfTimeout = 8;
        var settings = new StartedSettings(_files);
        if (!_hasValidParameters || File.Exists(_files.Promoted) || settings.Outdated(_database.Server) is not { } started) return;

        // No keeper starts the server of an unmanaged resource, whose monitors still run.
        if (!new KeeperLink(_database.Name).IsKnownToBeManaged()) return;
        new DatabaseJournal(_database).Write("The server restarts, because the parameters of its resource have changed.");
        _keeper.Kill();
        if (OwnsServer()) new LocalDatabase(_database.Name, started, password: "").Process.Stop(_timeout / ShareOfTimeout);
        settings.Write(_database.Server);
    }

    /// <summary>Each question carries the policy, so the next monitor makes up for a lost one.</summary>
    private int Reload()
    {
        _keeper.Await(_timeout / 2, _ => true, startsKeeper: false);
        return OcfExitCode.Success;
    }

    private int Promote()
    {
        if (!File.Exists(_files.Started)) return Fail("the resource is not started", OcfExitCode.NotRunning);
        var begun = Stopwatch.GetTimestamp();
        ApplyMissedChange();
        File.Create(_files.Promoted).Dispose();
        var rest = (_timeout * 0.9) - Stopwatch.GetElapsedTime(begun);
        var answer = _keeper.Await(rest, answer => answer is { Report.Phase: KeeperPhase.Primary, IsPublished: true });
        if (answer is null || File.Exists(_files.Failed)) return Fail(FailureReason());
        return answer.Report.Phase == KeeperPhase.Primary
            ? OcfExitCode.Success
            : Fail(answer.Report.Problem?.Text ?? "the election has not ended in time");
    }

    private int Demote()
    {
        Remove(_files.Promoted);
        var answer = _keeper.Await(_timeout / 2, answer => !answer.MayAcceptWrites, startsKeeper: false);
        if (answer is { MayAcceptWrites: false }) return OcfExitCode.Success;
        _keeper.Kill();
        if (OwnsServer()) _database.Process.Kill();
        new KeeperLink(_database.Name).Withdraw();
        return OcfExitCode.Success;
    }

    /// <summary>A host that was not given to the cluster may run a server of its own in the same place.</summary>
    private bool OwnsServer()
    {
        try
        {
            return _database.Note.Read() is { AwaitsAdoption: false };
        }
        catch (Exception error) when (error is KeeperException or IOException)
        {
            // Only a prepared host has the file. A failed stop would get the node fenced.
            return true;
        }
    }

    private string FailureReason() => File.Exists(_files.Failed)
        ? File.ReadAllText(_files.Failed)
        : $"the keeper does not answer; see 'journalctl -t {_database.LogTag}'";
}
