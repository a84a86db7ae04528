using System.Text.Json;

namespace Mainstay.Databases.Agent;

/// <summary>Starts, asks and ends the keeper of a database.</summary>
internal sealed class DatabaseKeeperClient(LocalDatabase database, DatabasePolicy policy)
    : KeeperClient<KeeperAnswer>(database.Keeper, ["keeper", $"{database.Server.Engine}", database.Name], new DatabaseJournal(database))
{
    private readonly KeeperOrigin _origin = KeeperOrigin.OfThisProcess(database.Password);

    /// <summary>Ends the keeper and its jobs. The server is not affected.</summary>
    public override void Kill()
    {
        base.Kill();
        try
        {
            HostProcesses.KillAll(database.User.Jobs);
        }
        catch (KeeperException error)
        {
            // A killed job that still flushes a large copy serves no client, and a failed stop would get the node fenced.
            new DatabaseJournal(database).Write($"A job is left behind: {error.Reason}");
        }
    }

    protected override bool IsOutdated(KeeperAnswer answer) =>
        _origin.HasNewPasswordFor(answer) || (RenewsProgram && _origin.HasNewProgramFor(answer));

    protected override byte[] WriteQuestion() => JsonSerializer.SerializeToUtf8Bytes(policy, LocalJson.Default.DatabasePolicy);

    protected override KeeperAnswer? ReadAnswer(string? line) => KeeperJson.TryRead(line, LocalJson.Default.KeeperAnswer);
}
