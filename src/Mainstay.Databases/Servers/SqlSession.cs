using System.Data;
using System.Data.Common;
using System.Globalization;
using System.Text;

namespace Mainstay.Databases.Servers;

/// <summary>A connection that opens when it is needed, and again after an error. Only one thread may use it at a time.</summary>
/// <param name="create">Makes a connection.</param>
/// <param name="opening">A statement for the start of each session.</param>
/// <param name="owner">What has to be disposed with this object.</param>
internal sealed class SqlSession(Func<DbConnection> create, string? opening = null, IDisposable? owner = null) : IDisposable
{
    /// <summary>The seconds that a connection or a simple statement may take.</summary>
    public const int UsualSeconds = 3;

    public const int NoLimit = 0;

    private DbConnection? _connection;

    /// <summary>Another way to run a statement after a failed login. It returns null for a failure that it cannot get around.</summary>
    public Func<DbException, string, int, List<SqlRow>?>? Detour { get; init; }

    public SqlRow Row(string sql) => Rows(sql)[0];

    public List<SqlRow> Rows(string sql, int seconds = UsualSeconds)
    {
        var rows = new List<SqlRow>();
        Read(sql, seconds, rows.Add);
        return rows;
    }

    public void Run(string sql, int seconds = UsualSeconds) => Read(sql, seconds, _ => { });

    /// <summary>Passes each row on as it arrives.</summary>
    public void Read(string sql, int seconds, Action<SqlRow> take)
    {
        try
        {
            using var command = Open().CreateCommand();
            command.CommandText = sql;
            command.CommandTimeout = seconds;
            using var reader = command.ExecuteReader();
            do
            {
                while (reader.Read()) take(new SqlRow(reader));
            }
            while (reader.NextResult());
        }
        catch (Exception error)
        {
            Close();
            if (error is not DbException failure || Detour?.Invoke(failure, sql, seconds) is not { } rows) throw;
            rows.ForEach(take);
        }
    }

    public void Dispose()
    {
        Close();
        owner?.Dispose();
    }

    public void Close()
    {
        _connection?.Dispose();
        _connection = null;
    }

    /// <summary>The server may have restarted or ended the session since its last use. The next statement then opens another.</summary>
    public void CloseIfEnded()
    {
        try
        {
            if (_connection is not null) Run("SELECT 1");
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            Close();
        }
    }

    private DbConnection Open()
    {
        if (_connection is { State: ConnectionState.Open }) return _connection;
        Close();
        _connection = create();
        if (_connection.State != ConnectionState.Open) _connection.Open();
        if (opening is not null) Run(opening);
        return _connection;
    }
}

/// <summary>A row as text. NULL and missing columns are empty.</summary>
internal sealed class SqlRow
{
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    public SqlRow(DbDataReader reader)
    {
        for (var index = 0; index < reader.FieldCount; index++)
        {
            var value = reader.GetValue(index);
            _values[reader.GetName(index)] = value is byte[] bytes ? Encoding.UTF8.GetString(bytes) : $"{value}";
        }
    }

    public SqlRow(IEnumerable<(string Column, string Value)> values)
    {
        foreach (var (column, value) in values) _values[column] = value;
    }

    public string this[string column] => _values.GetValueOrDefault(column, "");

    public bool IsOn(string column) => this[column] is "1" or "t" or "True" or "ON" or "Yes";

    public ulong Number(string column) => ulong.TryParse(this[column], CultureInfo.InvariantCulture, out var number) ? number : 0;
}
