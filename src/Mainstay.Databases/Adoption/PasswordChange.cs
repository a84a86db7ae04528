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

    /// <summary>Changes all accounts in one commit. It does nothing if an interrupted command has done that.</summary>
    public void Apply()
    {
        if (HasArrived()) return;
        try
        {
            using var session = Connect(old);
            session.Run(old.Server.Engine == DatabaseEngine.PostgreSQL ? ForPostgreSql() : ForMySql(session), CommitSeconds);
        }
        catch (DbException error)
        {
            throw new DatabaseException(DatabaseException.ReasonOf(error, next.Password));
        }
    }

    /// <summary>Waits until the server of this host takes the new password.</summary>
    public void Await()
    {
        if (Waiter.Uninterrupted.Until(TimeSpan.FromSeconds(CommitSeconds), HasArrived, TimeSpan.FromMilliseconds(500))) return;
        throw new DatabaseException(Message.Of("database-password-late", "replication has not brought the new password to the server"));
    }

    private static SqlSession Connect(LocalDatabase database) => database.Server.Engine == DatabaseEngine.PostgreSQL
        ? PostgreSqlSettings.Connect(database)
        : new MySqlDialect(database).ConnectLocally();

    private bool HasArrived()
    {
        using var session = Connect(next);
        try
        {
            session.Run("SELECT 1");
            return true;
        }
        catch (Exception error) when (error is DbException or DatabaseException)
        {
            return false;
        }
    }

    private string ForPostgreSql()
    {
        var verifier = PostgreSqlAdoption.ScramVerifier(next.Password, RandomNumberGenerator.GetBytes(16));
        return $"BEGIN; {string.Concat(s_accounts.Select(role => $"ALTER ROLE {role} PASSWORD '{verifier}'; "))}COMMIT";
    }

    private string ForMySql(SqlSession session)
    {
        var identified = new MySqlDialect(next).Identified;
        var names = string.Join(", ", s_accounts.Select(MySqlDialect.Quote));
        var accounts = session.Rows($"SELECT User, Host FROM mysql.user WHERE User IN ({names})")
            .Select(row => $"{MySqlDialect.Quote(row["User"])}@{MySqlDialect.Quote(row["Host"])} {identified}");
        return $"SET sql_log_bin = 1; ALTER USER IF EXISTS {string.Join(", ", accounts)}";
    }
}
