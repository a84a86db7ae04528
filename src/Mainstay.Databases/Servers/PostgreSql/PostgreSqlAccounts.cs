namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The rights of Mainstay's accounts. The password is not among them, because a rotation changes it.</summary>
internal static class PostgreSqlAccounts
{
    private const string Keeper = DatabaseNames.KeeperAccount;
    private const string Replica = DatabaseNames.ReplicaAccount;

    /// <summary>pg_rewind needs the four functions.</summary>
    public const string Rights = $"""
        ALTER ROLE {Keeper} SUPERUSER LOGIN CONNECTION LIMIT -1 VALID UNTIL 'infinity';
        ALTER ROLE {Replica} REPLICATION LOGIN INHERIT CONNECTION LIMIT -1 VALID UNTIL 'infinity';
        GRANT CONNECT ON DATABASE postgres TO {Replica};
        GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
            pg_read_binary_file(text, bigint, bigint, boolean) TO {Replica};
        {PostgreSqlProfile.Grants}
        """;

    /// <summary>Gives the rights back on a primary, and returns whether any was missing. The commit waits for no standby.</summary>
    public static bool Enforce(SqlSession session)
    {
        var row = session.Row($"""
            SELECT bool_and(rolcanlogin AND rolconnlimit = -1 AND coalesce(rolvaliduntil = 'infinity', true)
                    AND (rolreplication OR rolsuper))
                AND has_database_privilege('{Replica}', 'postgres', 'CONNECT') AND {PostgreSqlProfile.HasGrants}
                AND (SELECT bool_and(has_function_privilege('{Replica}', name, 'EXECUTE')) FROM unnest(ARRAY[
                    'pg_ls_dir(text, boolean, boolean)', 'pg_stat_file(text, boolean)', 'pg_read_binary_file(text)',
                    'pg_read_binary_file(text, bigint, bigint, boolean)']) AS name) AS whole
            FROM pg_roles WHERE rolname IN ('{Keeper}', '{Replica}')
            """);
        if (row.IsOn("whole")) return false;
        session.Run($"SET synchronous_commit = local; {Rights}");
        return true;
    }
}
