using Mainstay.Platform.Watchdog;

namespace Mainstay.Simulator.Manager;

/// <summary>What is behind a simulated host's watchdog path.</summary>
internal enum SimDriver
{
    /// <summary>A driver that resets at its timeout, such as softdog.</summary>
    Exact,

    /// <summary>The same, loaded with <c>nowayout</c>: nothing stops it once it has been opened.</summary>
    NoWayOut,

    /// <summary>Intel's TCO timer, which resets at twice its timeout. The administrator has tested it.</summary>
    TestedTco,

    /// <summary>The TCO timer of a q35 guest under an old QEMU. It looks like the real one, and never resets.</summary>
    DeadTco,

    /// <summary><c>/dev/null</c>: it takes every byte and does nothing.</summary>
    Null,
}

/// <summary>A watchdog as Linux has it. It counts by true time, and stands still only while its whole machine does.</summary>
internal sealed class SimWatchdogDevice(SimCluster cluster, SimNode node)
{
    private long _fedAtMs;
    private int _arming;

    public SimDriver Driver { get; set; }

    /// <summary>The timeout that the driver reports; 0 where the host has no device.</summary>
    public int TimeoutMs { get; set; }

    /// <summary>What the reset really takes, where the driver lies about it; otherwise 0.</summary>
    public int RealTimeoutMs { get; set; }

    /// <summary>Another program has the device open, so opening it fails.</summary>
    public bool IsBusy { get; set; }

    public int Resets { get; private set; }

    public bool IsCounting { get; private set; }

    /// <summary>The identity that the driver reports.</summary>
    public string? Identity => Driver switch
    {
        SimDriver.Exact or SimDriver.NoWayOut => WatchdogDrivers.Softdog,
        SimDriver.TestedTco or SimDriver.DeadTco => WatchdogDrivers.IntelTco,
        _ => null,
    };

    /// <summary>Whether it really resets the host.</summary>
    public bool Works => TimeoutMs > 0 && Driver is not (SimDriver.DeadTco or SimDriver.Null);

    private int ResetAfterMs
    {
        get
        {
            if (RealTimeoutMs > 0) return RealTimeoutMs;
            return Driver == SimDriver.TestedTco ? 2 * TimeoutMs : TimeoutMs;
        }
    }

    /// <summary>Opening the device starts it and feeds it.</summary>
    public void Open()
    {
        Feed();
        if (IsCounting || !Works) return;
        IsCounting = true;
        Expire(++_arming);
    }

    public void Feed() => _fedAtMs = node.UptimeMs;

    /// <summary>Only a magic close stops the device, and only without <c>nowayout</c>. Any other close feeds it once more.</summary>
    public void Close(bool isMagic)
    {
        Feed();
        if (isMagic && Driver != SimDriver.NoWayOut) Stop();
    }

    /// <summary>The device stops counting: by a magic close, or because its host has lost power.</summary>
    public void Stop()
    {
        IsCounting = false;
        _arming++;
    }

    private void Expire(int arming)
    {
        if (arming != _arming) return;
        var leftMs = _fedAtMs + ResetAfterMs - node.UptimeMs;
        if (leftMs > 0)
        {
            cluster.At(leftMs, () => Expire(arming));
            return;
        }

        cluster.Note($"WATCHDOG resets {node.Name}");
        Resets++;
        node.Reset();
    }
}
