using System.Data.Common;
using System.Security.Cryptography;
using Mainstay.Databases.Servers;
using Mainstay.Databases.Servers.MySql;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Adoption;

/// <summary>Gives Mainstay's accounts another password on the primary. Replication carries it to the standbys.</summary>
/// <param name="old">The database with its present password.</param>
/// <param name="next">The database with the new one.</param>
internal sealed class PasswordChange(LocalDatabase old, LocalDatabase next)
{
    private const int CommitSeconds = 45;

    private static readonly string[] s_accounts = [DatabaseNames.KeeperAccount, DatabaseNames.ReplicaAccount];

    /// <summary>Changes the password in one commit. It does nothing if an interrupted command has done that.</summary>
    public void Apply()
    {
        if (HasArrived()) return;
        try
        {
            using var session = Connect(old);
            if (old.Server.Engine == DatabaseEngine.PostgreSQL) session.Run(ForPostgreSql(), CommitSeconds);
            else ChangeInMySql(session);
        }
        catch (DbException error)
        {
            throw new KeeperException(KeeperException.ReasonOf(error, next.Password));
        }
    }

    /// <summary>Waits until the server of this host takes the new password, and returns whether it does.</summary>
    public bool Await() => Waiter.Uninterrupted.Until(TimeSpan.FromSeconds(CommitSeconds), HasArrived, TimeSpan.FromMilliseconds(500));

    /// <summary>The old password is tried first, because a hardened server delays or locks an account after a few failed logins.</summary>
    public bool HasArrived() => (old.Password == next.Password || !Accepts(old)) && Accepts(next);

    private static bool Accepts(LocalDatabase database)
    {
        using var session = Connect(database);
        try
        {
            session.Run("SELECT 1");
            return true;
        }
        catch (Exception error) when (error is DbException or KeeperException)
        {
            return false;
        }
    }

    private static SqlSession Connect(LocalDatabase database) => database.Server.Engine == DatabaseEngine.PostgreSQL
        ? PostgreSqlSessions.Local(database)
        : new MySqlDialect(database).ConnectLocally();

    private string ForPostgreSql()
    {
        var verifier = PostgreSqlAdoption.ScramVerifier(next.Password, RandomNumberGenerator.GetBytes(16));
        return $"BEGIN; {string.Concat(s_accounts.Select(role => $"ALTER ROLE {role} PASSWORD '{verifier}'; "))}COMMIT";
    }

    /// <summary>Each keeper gives the other accounts the password of this one.</summary>
    private void ChangeInMySql(SqlSession session)
    {
        var dialect = new MySqlDialect(next);
        var account = MySqlAccounts.NameOf(DatabaseNames.KeeperAccount, "localhost");
        MySqlAccounts.RunWithHash(session, dialect, $"SET sql_log_bin = 1; ALTER USER {account} {dialect.Identified}", CommitSeconds);
    }
}
