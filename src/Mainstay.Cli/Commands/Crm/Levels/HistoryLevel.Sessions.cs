using System.Text;
using Mainstay.Hosts;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <content><c>history session</c>. A session is a report archive that also has the period and the excluded patterns.</content>
internal sealed partial class HistoryLevel
{
    private const string PeriodFile = "session/period";
    private const string ExcludedFile = "session/excluded";

    private string? _session;

    private string SessionFolder => shell.Settings.Folder("XDG_DATA_HOME", ".local/share") is { } folder
        ? Path.Combine(folder, "sessions")
        : throw CommandFailure.Of("crm-session-without-home", "sessions are kept in your home folder: set HOME");

    private string CurrentSession =>
        _session ?? throw CommandFailure.Of("crm-session-none", "no session is open: use 'session save NAME' or 'session load NAME'");

    private static byte[] Lines(IEnumerable<string> lines) => Encoding.UTF8.GetBytes(string.Join('\n', lines));

    private void RunSession(string[] args)
    {
        switch (args)
        {
            case []: shell.Context.Out.WriteLine($"current session: {_session ?? "none"}"); break;
            case ["list"]: SessionNames().ForEach(shell.Context.Out.WriteLine); break;
            case ["save", var name] when File.Exists(SessionFile(name)):
                throw CommandFailure.Of("crm-session-exists", $"the session {name:name} exists already: delete it, or give another name");
            case ["save", var name]: SaveSession(name); break;
            case ["update"]: SaveSession(CurrentSession); break;
            case ["load", var name]: LoadSession(name); break;
            case ["delete", var name]: HostFile.Delete(ExistingSessionFile(name)); break;
            case ["pack"]: PackSession(CurrentSession); break;
            case ["pack", var name]: PackSession(name); break;
            default: throw new UsageMistake(Message.Of("crm-action-unknown", $"Unknown action {string.Join(' ', args):word}"));
        }
    }

    private List<string> SessionNames()
    {
        var files = Directory.Exists(SessionFolder) ? Directory.GetFiles(SessionFolder, "*" + ClusterReport.Bzip2Ending) : [];
        var names = files.Select(file => Uri.UnescapeDataString(Path.GetFileName(file)[..^ClusterReport.Bzip2Ending.Length]));
        return [.. names.Order(StringComparer.Ordinal)];
    }

    private string SessionFile(string name) => Path.Combine(SessionFolder, Uri.EscapeDataString(name) + ClusterReport.Bzip2Ending);

    private string ExistingSessionFile(string name) => File.Exists(SessionFile(name))
        ? SessionFile(name)
        : throw CommandFailure.Of("crm-session-unknown", $"there is no session {name:name}: 'session list' lists them");

    private void SaveSession(string name)
    {
        var folder = Folder();
        var files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(folder, file), File.ReadAllBytes, StringComparer.Ordinal);
        files[PeriodFile] = Lines(new[] { _from, _to }.OfType<DateTimeOffset>().Select(MomentText.Print));
        files[ExcludedFile] = Lines(_excluded.Select(pattern => pattern.ToString()));
        HostFile.Write(SessionFile(name), ReportArchive.Pack(files, isBzip2: true));
        _session = name;
    }

    private void LoadSession(string name)
    {
        Open(ExistingSessionFile(name));
        Limit(File.ReadAllLines(Path.Combine(Folder(), PeriodFile)));
        _excluded.Clear();
        _excluded.AddRange(File.ReadAllLines(Path.Combine(Folder(), ExcludedFile)).Select(TypedPattern.Parse));
        _session = name;
    }

    private void PackSession(string name)
    {
        var saved = ExistingSessionFile(name);
        var copy = Path.GetFullPath(Path.GetFileName(saved));
        if (Path.Exists(copy))
        {
            throw CommandFailure.Of("native-report-exists", $"{copy:file} exists already: remove it, or give another name");
        }

        HostFile.Write(copy, HostFile.Read(saved)!);
        shell.Context.Out.WriteLine($"Report saved in {copy}");
    }
}
