namespace Mainstay.Databases.Systemd;

/// <summary>
/// Two transient units through which the cluster learns of a <c>systemctl reload</c>, <c>restart</c> or <c>stop</c> of the server's
/// blocked unit. They run <see cref="UnitHook"/>. The blocked unit stays inactive, so nothing here can start a second server.
/// </summary>
internal sealed class UnitListeners(LocalDatabase database)
{
    private const long CheckPauseMs = 5000;
    private const long RetryPauseMs = 60_000;

    private Task<bool>? _starting;
    private long _checked = -RetryPauseMs;

    public static string GuardOf(string database) => $"mainstay-guard-{database}.service";

    public static string ReloaderOf(string database) => $"mainstay-reload-{database}.service";

    /// <summary>A unit, and those that stand for it, as <c>postgresql.service</c> does for each of Debian's clusters.</summary>
    public static List<string> Watched(string unit) =>
    [
        unit,
        .. Systemctl.Show(["PartOf"], unit)[0].Words("PartOf").Where(whole => whole.EndsWith(".service", StringComparison.Ordinal)),
    ];

    /// <summary>Starts missing listeners in the background.</summary>
    public void Keep(long now)
    {
        if (_starting is { IsCompleted: false } || now - _checked < (_starting?.Result == false ? RetryPauseMs : CheckPauseMs)) return;
        _checked = now;
        if (DistributionUnit.Of(database.Server) is not { IsBlocked: true } unit || Names.All(Exists)) return;
        _starting = OwnThread.Run(() => Try(() => Start(unit)));
    }

    public void Remove()
    {
        if (Names.Where(Exists).ToList() is [_, ..] present) Try(() => Systemctl.Run(["stop", "--no-block", "--", .. present]));
    }

    private IEnumerable<string> Names => [GuardOf(database.Name), ReloaderOf(database.Name)];

    private static bool Exists(string listener) => File.Exists($"/run/systemd/transient/{listener}");

    private void Start(DistributionUnit unit)
    {
        // This renews a file that an earlier release has written.
        unit.Block(database.Name);
        var name = database.Server.Unit!;
        var watched = string.Join(' ', Watched(name));
        var hook = $"{HostProcesses.LinkOf(Environment.ProcessId, "exe")} unit";

        // A stop runs in the reverse order. So in both cases, systemctl waits for the hook.
        Start(GuardOf(database.Name), $"PartOf={watched}", $"After={watched}", $"ExecStop=-{hook} stop {database.Name} {name}");
        Start(
            ReloaderOf(database.Name),
            $"ReloadPropagatedFrom={watched}", $"Before={watched}", $"ExecReload={hook} reload {database.Name} {name}");
    }

    private void Start(string listener, params string[] settings)
    {
        if (Exists(listener)) return;
        KeeperTool.Run(KeeperTool.Prepare(
        [
            "systemd-run", "--quiet", "--collect", "--no-block", $"--unit={listener}",
            $"--description=Answers systemctl for the database {database.Name}", "--property=Type=oneshot",
            "--property=RemainAfterExit=yes", "--property=DefaultDependencies=no", "--property=StartLimitIntervalSec=0",
            .. settings.Select(setting => $"--property={setting}"), "true",
        ]));
    }

    private bool Try(Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            new DatabaseJournal(database).Write($"The units that answer systemctl cannot be changed: {error.Message}");
            return false;
        }
    }
}
