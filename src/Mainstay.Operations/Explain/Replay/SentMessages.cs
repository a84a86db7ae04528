using Mainstay.Manager.Core;

namespace Mainstay.Operations.Explain.Replay;

/// <summary>
/// Finds out what a node has sent. The recorder keeps only the digest of a multicast, and the content is in the message that came
/// back later. The recording of another release can differ in thousands of steps, so all searches share one pass over the file.
/// </summary>
internal sealed class SentMessages(Segment segment) : IDisposable
{
    // A sent message comes back within one rotation of the ring, so the search for it ends after this many steps.
    private const int ReturnStepsMax = 10_000;

    private readonly IEnumerator<FlightStep> _steps = ReadSteps(segment.Path).GetEnumerator();
    private readonly InputText _inputText = new(segment.Start.Nodes);
    private readonly Queue<(long Step, MessageInput Message, string Text)> _ahead = new();
    private long _stepsRead;

    /// <summary>The message in words, or null if it never came back. The steps must be asked for in their order.</summary>
    public string? Find(ulong digest, long sentAtStep)
    {
        while (_ahead.TryPeek(out var oldest) && oldest.Step <= sentAtStep) _ahead.Dequeue();
        while (_stepsRead < sentAtStep + ReturnStepsMax && _steps.MoveNext())
        {
            _stepsRead++;
            if (_steps.Current.Input is not MessageInput message) continue;

            // The earlier messages are described too, because InputText learns from them.
            var text = _inputText.Describe(message).Text;
            if (_stepsRead > sentAtStep && message.Sender == segment.Start.Identity.NodeId) _ahead.Enqueue((_stepsRead, message, text));
        }

        return _ahead.FirstOrDefault(own => FlightReplay.IsSent(digest, own.Message)).Text;
    }

    /// <inheritdoc/>
    public void Dispose() => _steps.Dispose();

    private static IEnumerable<FlightStep> ReadSteps(string path)
    {
        using var stream = File.OpenRead(path);
        foreach (var step in FlightReader.TryOpen(stream, out _)?.ReadSteps() ?? []) yield return step;
    }
}
