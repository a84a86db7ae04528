namespace Mainstay.Remote;

/// <summary>The command line.</summary>
internal sealed record RemoteArguments
{
    public const string DefaultRunDirectory = "/run/mainstay";

    public const string Usage = """
        Usage: mainstay-remote [OPTION...]
        Runs resources on this host for a cluster that connects to it. The daemon stays in the foreground.

          -p, --port PORT      listen on this port (default: PCMK_remote_port, or 3121)
              --address IP     listen on this address only (default: PCMK_remote_address, or all)
              --run-dir DIR    keep the socket for tools and the records of agents here (default: /run/mainstay)
              --watchdog FILE  use this watchdog if the cluster asks for one (default: SBD_WATCHDOG_DEV, or /dev/watchdog)
          -f, --foreground     has no effect
              --version        show the version
          -h, --help           show this text

        The key is /etc/pacemaker/authkey, or the file that PCMK_authkey_location names.
        """;

    public string? Port { get; init; }

    public string? Address { get; init; }

    public string RunDirectory { get; init; } = DefaultRunDirectory;

    public string? WatchdogDevice { get; init; }

    public bool ShowsHelp { get; init; }

    public bool ShowsVersion { get; init; }

    /// <summary>
    /// Whether this is the host's own daemon, which may reset the host. A daemon with another run directory is a test
    /// or a demo.
    /// </summary>
    public bool IsHostsOwn => RunDirectory == DefaultRunDirectory;

    /// <summary>Reads the arguments. It returns null, and says why, if they cannot be used.</summary>
    public static RemoteArguments? TryParse(IReadOnlyList<string> words, out string problem)
    {
        RemoteArguments? arguments = new();
        problem = "";
        for (var index = 0; index < words.Count && arguments is not null; index++)
        {
            var parts = words[index].Split('=', 2);
            var name = parts[0];
            var needsValue = name is "-p" or "--port" or "--address" or "--run-dir" or "--watchdog";
            var value = needsValue && parts.Length == 1 ? words.ElementAtOrDefault(++index) : parts.ElementAtOrDefault(1);
            problem = needsValue ? $"{name} needs a value" : $"unknown option '{name}'";
            arguments = needsValue && string.IsNullOrEmpty(value) ? null : arguments.With(name, value ?? "");
        }

        return arguments;
    }

    private RemoteArguments? With(string name, string value) => name switch
    {
        "-p" or "--port" => this with { Port = value },
        "--address" => this with { Address = value },
        "--run-dir" => this with { RunDirectory = Path.TrimEndingDirectorySeparator(Path.GetFullPath(value)) },
        "--watchdog" => this with { WatchdogDevice = value },
        "-f" or "--foreground" => this,
        "--version" => this with { ShowsVersion = true },
        "-h" or "--help" => this with { ShowsHelp = true },
        _ => null,
    };
}
