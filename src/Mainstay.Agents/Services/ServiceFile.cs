using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Services;

/// <summary>The services of a node, for its next manager: lines <c>PID START RESOURCE</c>.</summary>
internal sealed class ServiceFile(string path, Action<string> warn)
{
    private string _saved = string.Empty;

    /// <summary>Reads the services that an earlier manager watched.</summary>
    public IReadOnlyList<(ProcessIdentity Identity, string Resource)> Load()
    {
        try
        {
            if (File.Exists(path)) _saved = File.ReadAllText(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"the services of an earlier manager are not known: {e.Message}");
        }

        return
        [
            .. _saved.Split('\n')
                .Select(static line => (Line: line.Split(' ', 3), IsRead: ProcessIdentity.TryParse(line, out var identity), identity))
                .Where(static entry => entry is { IsRead: true, Line.Length: 3 })
                .Select(static entry => (entry.identity, entry.Line[2])),
        ];
    }

    /// <summary>Writes the file if the list has changed.</summary>
    public void Save(IEnumerable<ServiceProcess> services)
    {
        var text = string.Concat(services.SelectMany(static s => s.Resources.Select(resource => $"{s.Identity} {resource}\n")));
        if (text == _saved) return;
        _saved = text;
        try
        {
            // If a crash truncates the file, the next manager only detects the exit of a service later.
            File.WriteAllText(path, text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"cannot record the service processes, so a restarted manager would not notice at once that one has died: {e.Message}");
        }
    }
}
