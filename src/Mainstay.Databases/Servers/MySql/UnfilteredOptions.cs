using System.Text;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Keeps the filters of option files from the server. Filters add up, so no command line can take one back, and a filter of the binary
/// log cannot be removed later either. A server whose files have one therefore reads a copy without it.
/// </summary>
internal static class UnfilteredOptions
{
    /// <summary>It lies in the data folder, because AppArmor lets the server read there.</summary>
    private const string FileName = "mainstay-unfiltered.cnf";

    /// <summary>The first words of the server's command line.</summary>
    public static IEnumerable<string> Arguments(LocalDatabase database, IReadOnlyList<ServerOption> options)
    {
        var server = database.Server with { Options = [.. (database.Server.Options ?? []).Where(word => !IsFilter(word))] };
        if (options.FirstOrDefault(option => KeptSettings.IsFilter(option.Name)) is not { } filter)
        {
            return MySqlFamilyServer.UsualArguments(server);
        }

        // The copy must have nothing that the server's user could not read before.
        var files = new SettingsFiles(database);
        var lines = ServerOptions.Lines(
            server,
            path => ServerOptions.Text(server, path) is not null && files.Read(path) is { } file
                ? Encoding.UTF8.GetString(file.Content)
                : null);
        new DataNote(database, FileName).WriteLines(lines.Where(line => !IsFilter(line)));
        new DatabaseJournal(database).Write($"The server starts without {filter.Name}, because a filter would lose commits");
        var words = server.Options.Where(word => ServerOption.Parse(word).Name != "defaults_extra_file");
        return MySqlFamilyServer.UsualArguments(server with { Configuration = database.InData(FileName), Options = [.. words] });
    }

    private static bool IsFilter(string text) => KeptSettings.IsFilter(ServerOption.Parse(text).Name);
}
