namespace Mainstay.Simulator.CommandLine;

/// <summary>Where a campaign reports, and what tells it to end early with what it has.</summary>
internal sealed record Terminal(TextWriter Out, TextWriter Error, CancellationToken Cancellation);
