using System.Runtime.InteropServices;
using Mainstay.Hosts;
using Mainstay.Qdevice;
using Mainstay.Ring.Client;

DescriptorLimit.Raise();
ThreadReserve.Fill();
using var log = QueuedLog.ReplaceStandardError();

var name = Path.GetFileName(Environment.ProcessPath)!;
using var ending = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, End);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, End);
try
{
    var arguments = new DeviceArguments(
        name.EndsWith("qnetd", StringComparison.Ordinal), args, HostPaths.Of(Environment.GetEnvironmentVariable));
    if (arguments.Information is { } text)
    {
        Console.WriteLine(text);
        return 0;
    }

    using var control = new ControlSocket(arguments.SocketPath, ending);
    await (arguments.IsArbiter
        ? ArbiterServer.RunAsync(arguments, control, ending.Token)
        : VoterDaemon.RunAsync(arguments, control, ending.Token));
    return 0;
}
catch (OperationCanceledException) when (ending.IsCancellationRequested)
{
    return 0;
}
catch (Exception error) when (error is HostException or RingException)
{
    Console.Error.WriteLine($"{name}: {error.Message}");
    return 1;
}

void End(PosixSignalContext signal)
{
    signal.Cancel = true;
    ending.Cancel();
}
