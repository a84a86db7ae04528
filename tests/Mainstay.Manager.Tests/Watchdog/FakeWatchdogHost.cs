using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Tests.Watchdog;

/// <summary>
/// A host in virtual time whose watchdog is as strict as the kernel's: it has one opener, the open and the close feed
/// it, only a magic close stops it, and nothing stops it with nowayout.
/// </summary>
internal sealed class FakeWatchdogHost : IWatchdogHost, IDisposable
{
    public const string Device = "/dev/watchdog";

    private readonly TemporaryFolder _folder = new();
    private WatchdogFeeder? _feeder;
    private long? _feederStartsAtMs;

    public FakeWatchdogHost() => Files = new WatchdogFiles(_folder.Path, _folder["state"]);

    public WatchdogFiles Files { get; }

    public WatchdogDescription Description { get; set; } = new(Device) { Identity = WatchdogDrivers.Softdog };

    public long NowMs { get; private set; } = 100_000;

    public bool HasSbd { get; set; }

    public bool IsNoWayOut { get; set; }

    public bool HasMagicClose { get; set; } = true;

    public bool AnswersSupport { get; set; } = true;

    public int TimeoutSeconds { get; set; } = 60;

    public int TimeoutMaxSeconds { get; set; } = 3600;

    /// <summary>The reset comes after this many timeouts. A device that never fires has null.</summary>
    public double? TimeoutsUntilReset { get; set; } = 1;

    public bool IsOpen { get; set; }

    public bool IsCounting { get; private set; }

    public long FedAtMs { get; private set; }

    public int OpenAttempts { get; private set; }

    public bool HasFeeder(WatchdogDescription device) => _feeder is not null;

    public WatchdogDescription Inspect(string device) =>
        device == Device ? Description : new WatchdogInspector(_folder.Path).Inspect(device);

    public IWatchdogDevice Open(WatchdogDescription device)
    {
        OpenAttempts++;
        if (!AnswersSupport) throw new NotSupportedException("it does not answer WDIOC_GETSUPPORT");
        if (IsOpen) throw new IOException("another process has it open");
        IsOpen = true;
        IsCounting = true;
        FedAtMs = NowMs;
        return new Descriptor(this);
    }

    /// <summary>A process needs a while to start.</summary>
    public void StartFeeder(string device) => _feederStartsAtMs ??= NowMs + 2000;

    public void KillFeeder()
    {
        _feeder?.Dispose();
        _feeder = null;
    }

    /// <exception cref="HostResetException">The watchdog has reset the host.</exception>
    public void Sleep(int milliseconds)
    {
        NowMs += milliseconds;
        if (IsCounting && NowMs - FedAtMs >= TimeoutsUntilReset * TimeoutSeconds * 1000) throw new HostResetException();
        if (NowMs >= _feederStartsAtMs)
        {
            _feederStartsAtMs = null;
            _feeder ??= new WatchdogFeeder(this, Files, Description);
            File.WriteAllText(Files.FeederLock(Description), "");
        }

        if (_feeder?.Step() == false) KillFeeder();
    }

    /// <summary>The run directory is empty after a boot, and the watchdog stands still.</summary>
    public void Boot()
    {
        foreach (var file in Directory.GetFiles(Files.RunDirectory)) File.Delete(file);
        IsCounting = false;
        IsOpen = false;
    }

    public void Dispose()
    {
        KillFeeder();
        _folder.Dispose();
    }

    private sealed class Descriptor(FakeWatchdogHost host) : IWatchdogDevice
    {
        public bool HasMagicClose => host.HasMagicClose;

        public int? TimeoutSeconds => host.TimeoutSeconds;

        public bool TrySetTimeout(int seconds)
        {
            if (seconds > host.TimeoutMaxSeconds) return false;
            host.TimeoutSeconds = seconds;
            Feed();
            return true;
        }

        public void Feed() => host.FedAtMs = host.NowMs;

        public bool TryStop()
        {
            if (!host.IsNoWayOut) host.IsCounting = false;
            return !host.IsNoWayOut;
        }

        public void Dispose()
        {
            host.IsOpen = false;
            if (!HasMagicClose) _ = TryStop();
            if (host.IsCounting) Feed();
        }
    }
}

/// <summary>Ends whatever runs on a <see cref="FakeWatchdogHost"/>.</summary>
public sealed class HostResetException : Exception;
