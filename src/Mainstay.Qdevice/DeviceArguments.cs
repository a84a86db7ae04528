using Mainstay.CommandLine;
using Mainstay.Hosts;
using Mainstay.Qnetd.Arbitration;
using Mainstay.Qnetd.Wire;

namespace Mainstay.Qdevice;

/// <summary>
/// The command line of the arbiter or the quorum device, with Corosync's options (spec/qdevice-wire.md section 7).
/// </summary>
internal sealed class DeviceArguments
{
    private const string ArbiterUsage = """
        usage: mainstay-qnetd [-46dfhv] [-l ADDRESS] [-p PORT] [-s on|off|required] [-c on|off] [-m CLIENTS] [-S NAME=VALUE[,...]]

        The arbiter of quorum devices. It stays in the foreground, on port 5403; TLS (-s) and client certificates (-c) are required.
        """;

    private const string VoterUsage = """
        usage: mainstay-qdevice [-dfhv] [-S NAME=VALUE[,...]]

        The quorum device of this node, configured by quorum.device in corosync.conf. It stays in the foreground.
        """;

    private readonly GivenOptions _given;
    private readonly Dictionary<string, string> _settings = new(StringComparer.Ordinal);

    public DeviceArguments(bool isArbiter, IReadOnlyList<string> args, HostPaths paths)
    {
        (IsArbiter, Paths) = (isArbiter, paths);
        Option[] known =
        [
            Option.Flag("help", 'h'), Option.Flag("version", 'v'), Option.Flag("foreground", 'f'),
            .. (isArbiter ? "d46" : "d").Select(letter => Option.Flag("", letter)),
            .. (isArbiter ? "Slpscm" : "S").Select(letter => Option.Valued("", letter)),
        ];
        _given = OptionReader.ReadWithoutOperands(known, args);
        if (_given.Error is { } error) throw new HostException($"{error}; --help lists the options");
        foreach (var pair in _given.All("S").SelectMany(list => list.Split(',')).Select(word => word.Split('=', 2)))
        {
            if (pair.Length == 2 && SettingNames.Contains(pair[0])) _settings[pair[0]] = pair[1];
            else Console.Error.WriteLine($"-S {pair[0]} has no effect; --help lists the supported settings");
        }
    }

    public bool IsArbiter { get; }

    public HostPaths Paths { get; }

    /// <summary>The help or version text to print instead of running, or null.</summary>
    public string? Information => _given.Has("help")
        ? $"{(IsArbiter ? ArbiterUsage : VoterUsage)}\nSettings: {string.Join(' ', SettingNames)}"
        : _given.Has("version") ? $"Mainstay {typeof(DeviceArguments).Assembly.GetName().Version!.ToString(3)}"
        : null;

    public string SocketPath =>
        this["local_socket_file"] ?? (IsArbiter ? new LocalHost(Paths).Qnetd : new LocalHost(Paths).Qdevice).SocketPath;

    public NssDatabase Database
    {
        get
        {
            var usual = IsArbiter ? NssDatabase.OfArbiter(Paths) : NssDatabase.OfClient(Paths);
            return new NssDatabase(
                this["nss_db_dir"] ?? this["net_nss_db_dir"] ?? usual.Folder,
                    this["cert_nickname"] ?? this["net_nss_client_cert_nickname"] ?? usual.Nickname);
        }
    }

    public ArbiterOptions Arbitration => new()
    {
        Tls = this["s"] is null or "req" or "required" ? QnetTls.Required
            : IsOn("s", usual: true) ? QnetTls.Supported : QnetTls.Unsupported,
        NeedsClientCertificate = IsOn("c", usual: true),
        HeartbeatMinMs = (uint)Number("heartbeat_interval_min", 1000, 1, int.MaxValue),
        HeartbeatMaxMs = (uint)Number("heartbeat_interval_max", 120_000, 1, int.MaxValue),
        SilencePercent = IsOn("dpd_enabled", usual: true) ? (int)Math.Round(100 * Number("dpd_interval_coefficient", 1.5, 1, 1000)) : null,
        KeepsActive = IsOn("keep_active_partition_tie_breaker", usual: false),
    };

    private string[] SettingNames => IsArbiter
        ? [
            "local_socket_file", "nss_db_dir", "cert_nickname", "heartbeat_interval_min", "heartbeat_interval_max", "dpd_enabled",
            "dpd_interval_coefficient", "keep_active_partition_tie_breaker",
        ]
        : [
            "local_socket_file", "net_nss_db_dir", "net_nss_client_cert_nickname", "net_nss_qnetd_cn", "votequorum_device_name",
            "net_test_algorithm_enabled",
        ];

    /// <summary>An option by its letter, or a setting.</summary>
    public string? this[string name] => _given[name] ?? _settings.GetValueOrDefault(name);

    public bool IsOn(string name, bool usual) => this[name] switch
    {
        null => usual,
        "on" or "yes" or "1" => true,
        "off" or "no" or "0" => false,
        _ => throw Wrong(name, "on or off"),
    };

    public double Number(string name, double usual, double least, double most) => this[name] is not { } text ? usual
        : double.TryParse(text, out var number) && number >= least && number <= most ? number
        : throw Wrong(name, $"a number from {least} to {most}");

    private HostException Wrong(string name, string expected) =>
        new($"{(name.Length == 1 ? "-" : "-S ")}{name} cannot be '{this[name]}': use {expected}");
}
