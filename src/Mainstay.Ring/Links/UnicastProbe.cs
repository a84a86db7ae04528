using System.Security.Cryptography;

namespace Mainstay.Ring.Links;

/// <summary>
/// A ping and its reply between Mainstay nodes on <c>udpu</c>, which has no pings of its own. A probe has 12 bytes,
/// less than any ring packet, so other implementations drop it. Probes are sent only during a fault, and only if all
/// members run Mainstay.
/// </summary>
internal static class UnicastProbe
{
    public const int Size = 12;

    private static ReadOnlySpan<byte> Question => "MSq\0"u8;

    private static ReadOnlySpan<byte> Answer => "MSa\0"u8;

    /// <summary>Writes a probe with unpredictable content.</summary>
    public static void WriteQuestion(Span<byte> target)
    {
        Question.CopyTo(target);
        RandomNumberGenerator.Fill(target[Question.Length..Size]);
    }

    /// <summary>Turns a question into its answer.</summary>
    public static void MakeAnswer(Span<byte> question) => Answer.CopyTo(question);

    public static bool IsQuestion(ReadOnlySpan<byte> datagram) => datagram.Length == Size && datagram.StartsWith(Question);

    public static bool IsAnswer(ReadOnlySpan<byte> datagram) => datagram.Length == Size && datagram.StartsWith(Answer);
}
