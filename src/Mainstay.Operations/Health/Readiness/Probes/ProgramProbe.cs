using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks a program with its interpreter, its libraries and its arguments.</summary>
/// <param name="paths">Checks files with the rights of the service.</param>
/// <param name="variables">The variables that the service gets.</param>
internal sealed partial class ProgramProbe(PathProbe paths, IReadOnlyDictionary<string, string> variables)
{
    private const int HeaderBytes = 256;
    private const UnixFileMode AnyExecute =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private ServiceCheck Service => paths.Service;

    /// <summary>Matches an absolute path in a command or a line of text. It leaves out URLs and patterns.</summary>
    [GeneratedRegex("""(?<=^|[\s="'(,<>:])/(?>[\w.@+-][\w./@+-]*)(?![$%*?{\[\\])""", RegexOptions.Multiline, 1000)]
    public static partial Regex AbsolutePath { get; }

    [GeneratedRegex(@"^\s*#.*$", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Comment { get; }

    /// <summary>Checks a command line. A well-known server also tests its configuration.</summary>
    public void CheckCommand(IReadOnlyList<string> words, Need need)
    {
        if (words.Count == 0) return;
        var program = CheckProgram(words[0], need);
        var arguments = words.Skip(1).ToList();
        if (program is not null && KnownServer.Find(program, arguments) is { } server)
        {
            if (server.Program is { } behind && CheckProgram(behind, Need.Expected) is null) return;
            var rights = server.User is { } user && paths is { User: null, LacksUser: false } ? Service.As(user, Need.Expected) : paths;
            new ServerProbe(rights, server, variables).Check();
            return;
        }

        var argumentNeed = need == Need.Optional ? need : Need.Possible;
        PythonOf(program)?.CheckArguments(arguments, argumentNeed);
        foreach (var argument in arguments)
        {
            CheckPathsIn(argument, argumentNeed);

            // The address may also be that of another server. The working node then lacks it too.
            if (ListenSetting.Parse(argument.Split('=')[^1]).Address is IPAddress address)
            {
                Service.CheckListenAddress(address, Need.Optional);
            }
        }
    }

    /// <summary>Checks a program by its path or its name. It returns the path if the program can be run.</summary>
    public string? CheckProgram(string name, Need need)
    {
        var path = name.StartsWith('/') ? name : Search(name);
        if (path != name)
        {
            var missing = Message.Of("ready-program-missing", $"the program {name:program} is not installed");
            var command = Rules.HealthRules.Command("command -v", name);
            Service.Note(ObservationKind.Program, name, need, command, path is null ? missing : null);
        }

        if (path is null) return null;
        var isSound = paths.Check(ObservationKind.Program, path, need, found =>
            ProblemOf(path, found) is { } problem ? (problem, null) : (null, Service.Tools.DigestOf(found)));
        if (isSound && Service.IsNew($"program {path}")) CheckContent(path, need);
        return isSound ? path : null;
    }

    /// <summary>Checks the paths that a text names.</summary>
    public void CheckPathsIn(string text, Need need)
    {
        foreach (var path in AbsolutePath.Matches(text).Select(match => match.Value).Distinct(StringComparer.Ordinal))
        {
            var isProgram = Path.GetFileName(Path.GetDirectoryName(path)) is "bin" or "sbin";
            if (isProgram) CheckProgram(path, need);
            else paths.CheckNamed(path, need);
        }
    }

    private static string ReadHeader(string path)
    {
        using var file = File.OpenRead(path);
        var header = new byte[HeaderBytes];
        var length = file.ReadAtLeast(header, header.Length, throwOnEndOfStream: false);
        return Encoding.Latin1.GetString(header, 0, length);
    }

    // The scripts of a distribution look for many files that are normally absent.
    private static bool IsOfDistribution(string script) => PathResolver.IsWithin(
        script, "/bin", "/sbin", "/lib", "/usr/bin", "/usr/sbin", "/usr/share", "/usr/libexec",
        "/usr/lib/ocf/resource.d/heartbeat", "/usr/lib/ocf/resource.d/pacemaker");

    private PythonProbe? PythonOf(string? program) => program is not null && PythonProbe.IsInterpreter(program)
        ? new PythonProbe(paths, program, variables.GetValueOrDefault("PYTHONPATH", ""))
        : null;

    private string? Search(string name) => variables.GetValueOrDefault("PATH", "").Split(':')
        .Where(folder => folder.StartsWith('/'))
        .Select(folder => Path.Join(folder, name))
        .FirstOrDefault(path => Service.Tools.Resolver.Resolve(path).Provider is not null || File.Exists(path))
        ?? ProbeTools.FindProgram(name);

    private Message? ProblemOf(string path, string found)
    {
        var status = FileStatus.Of(found);
        if (!status.IsRegular || (status.Mode & AnyExecute) == 0)
        {
            return Message.Of("ready-not-executable", $"{path:path} is not executable");
        }

        if (status.Size == 0) return Message.Of("ready-file-empty", $"{path:path} is empty");
        if (FileSystemStatus.Find(found) is { ForbidsPrograms: true })
        {
            return Message.Of("ready-noexec", $"the file system of {path:path} is mounted with noexec");
        }

        return paths.IsDenied('x', path)
            ? Message.Of("ready-execution-denied", $"the user {paths.User!.Name:user} cannot execute {path:path}")
            : null;
    }

    private void CheckContent(string path, Need need)
    {
        var header = ReadHeader(path);
        var problem = header switch
        {
            ['#', '!', .. var rest] => CheckScript(path, rest.Split('\n')[0], need),
            ['\x7f', 'E', 'L', 'F', ..] => LibraryProblem(path),
            _ => Message.Of("ready-no-program", $"{path:path} is neither a binary nor a script that begins with #!"),
        };

        // A wrapper may set up what the program needs, so only the working node can tell that this is a defect.
        var command = Rules.HealthRules.Command(header.StartsWith('\x7f') ? "ldd" : "file -L", path);
        if (problem is not null) Service.Note(ObservationKind.Program, path, Weaken(need), command, problem);

        static Need Weaken(Need strong) => strong == Need.Required ? Need.Expected : strong;
    }

    private Message? CheckScript(string path, string firstLine, Need need)
    {
        if (firstLine.EndsWith('\r')) return Message.Of("ready-crlf", $"{path:path} has the line endings of Windows");
        var words = firstLine.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        var interpreter = words is [var first, ..] ? CheckProgram(first, need) : null;
        if (words is ["/usr/bin/env", [not '-', ..] named]) interpreter = CheckProgram(named, need);
        if (paths.IsDenied('r', path))
        {
            return Message.Of("ready-unreadable", $"the user {paths.User!.Name:user} cannot read {path:path}");
        }

        if (IsOfDistribution(path) || need == Need.Optional || ProbeTools.ReadText(path) is not { } text) return null;
        PythonOf(interpreter)?.CheckScript(path, Need.Possible);
        var code = Comment.Replace(text, "");
        foreach (var line in code.Split('\n')) Service.Created.AddRange(CreatingCommand.PathsOf(line));
        CheckPathsIn(code, Need.Possible);
        return null;
    }

    private Message? LibraryProblem(string path)
    {
        if (ProbeTools.FindProgram("ldd") is not { } ldd) return null;
        var folders = variables.GetValueOrDefault("LD_LIBRARY_PATH", "");
        if (folders.Split(':').Any(folder => Service.Tools.Resolver.Resolve(folder).Provider is not null)) return null;
        var result = paths.Run([ldd, path], folders.Length == 0 ? [] : [$"LD_LIBRARY_PATH={folders}"]);
        var faults = $"{result.Output}\n{result.Error}".Split('\n').Where(line =>
            line.Contains("not found", StringComparison.Ordinal)
            || line.Contains("error while loading", StringComparison.Ordinal));
        return faults.FirstOrDefault() is { } fault
            ? Message.Of("ready-library-missing", $"{path:path} cannot load its libraries: {fault.Trim():reason}")
            : null;
    }
}

/// <summary>Recognises the commands with which a unit or a script prepares its own files.</summary>
internal static partial class CreatingCommand
{
    [GeneratedRegex(@"\b(?:mkdir|makedirs|install|touch|cp|mv|ln|mount|rm|tee|rsync|mkfifo)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Verb { get; }

    /// <summary>The paths that a command line may create.</summary>
    public static IEnumerable<string> PathsOf(string line) => line.Split([';', '&', '|']).SelectMany(PathsOfCommand);

    private static IEnumerable<string> PathsOfCommand(string command)
    {
        var verb = Verb.Match(command);
        var isRedirected = ProgramProbe.AbsolutePath.Matches(command)
            .ToLookup(path => command.AsSpan(0, path.Index).TrimEnd().EndsWith('>'));
        var arguments = isRedirected[false].Where(path => verb.Success && path.Index > verb.Index);
        var targets = verb.Value is "cp" or "rsync" ? arguments.TakeLast(1) : arguments;
        return targets.Concat(isRedirected[true]).Select(path => path.Value);
    }
}
