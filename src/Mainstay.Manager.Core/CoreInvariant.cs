using System.Diagnostics.CodeAnalysis;

namespace Mainstay.Manager.Core;

/// <summary>Checks that stay enabled in production. A violation is a programming error and ends the process.</summary>
internal static class CoreInvariant
{
    public static void Check([DoesNotReturnIf(false)] bool condition, string claim)
    {
        if (!condition) throw new InvalidOperationException("Invariant violated: " + claim);
    }
}
