namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Raises <c>max_connections</c> of a full primary until its standbys have logged in. Neither server keeps connections for replication,
/// and waiting commits end only after that login.
/// </summary>
internal sealed class ConnectionRoom(LocalDatabase database, SqlSession session)
{
    private const ulong Step = 4;

    /// <summary>It has the usual and the raised limit, so that another keeper can go back.</summary>
    private readonly string _file = database.InRun("raised-connections");

    public void Tend(bool isNeeded)
    {
        var isRaised = File.Exists(_file);
        if (!isNeeded && !isRaised) return;
        var limit = session.Row("SELECT @@max_connections AS value").Number("value");
        var usual = isRaised && File.ReadAllText(_file).Split(' ') is [var first, var raised] && raised == $"{limit}"
            ? ulong.Parse(first)
            : limit;
        if (!isNeeded)
        {
            if (usual != limit) session.Run($"SET GLOBAL max_connections = {usual}");
            File.Delete(_file);
            return;
        }

        // Clients can take the new connections first, so the limit grows in steps, and not without end.
        var used = session.Row("SHOW GLOBAL STATUS LIKE 'Threads_connected'").Number("Value");
        var wanted = Math.Min(used + Step, (2 * usual) + (5 * Step));
        if (used < limit || wanted <= limit) return;
        File.WriteAllText(_file, $"{usual} {wanted}");
        session.Run($"SET GLOBAL max_connections = {wanted}");
        if (usual == limit) new DatabaseJournal(database).Write("The server is full, so max_connections grows until its standbys are in");
    }
}
