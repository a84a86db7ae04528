using System.Runtime.InteropServices;
using Mainstay.CommandLine;
using Mainstay.Simulator.CommandLine;

using var ending = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, End);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, End);
var terminal = new Terminal(new StreamWriter(new StandardOutputStream()) { AutoFlush = true }, Console.Error, ending.Token);
try
{
    if (args is ["ring", .. var ofRing]) return RingSimulationTool.Run(terminal, ofRing);
    if (args is ["cluster", .. var ofCluster]) return ManagerSimulationTool.Run(terminal, ofCluster);
    if (args is ["large", .. var ofLarge]) return LargeClusterTool.Run(terminal, ofLarge);
    if (args is ["quorum", .. var ofQuorum]) return DeviceSimulationTool.Run(terminal, ofQuorum);
    if (args is ["predictions", .. var ofPredictions]) return PredictionTool.Run(terminal, ofPredictions);
    if (args is ["database", .. var ofDatabase]) return DatabaseSimulationTool.Run(terminal, ofDatabase);
    if (args is ["volume", .. var ofVolume]) return VolumeSimulationTool.Run(terminal, ofVolume);
    if (args is ["interruptions", .. var ofInterruptions]) return InterruptionTool.Run(terminal, ofInterruptions);
    terminal.Error.WriteLine(
        "usage: mainstay-sim ring|cluster|interruptions|large|quorum|predictions|database|volume [OPTION...]; each has a --help");
    return 64;
}
catch (IOException)
{
    // The reader of a trace went away: nobody is left to tell.
    return 141;
}

void End(PosixSignalContext signal)
{
    signal.Cancel = true;
    ending.Cancel();
}
