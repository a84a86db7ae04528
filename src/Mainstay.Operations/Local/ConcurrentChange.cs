using System.Security.Cryptography;
using Mainstay.Api;

namespace Mainstay.Operations.Local;

/// <summary>Repeats an edit when somebody else has written the configuration between its read and its write.</summary>
internal static class ConcurrentChange
{
    /// <summary>The exit code of a write that the manager has refused for this reason.</summary>
    public const int ExitCode = 103;

    // In each round one of the competing writers succeeds, so this is far more than all workers of a cluster need.
    private const int TriesMax = 100;
    private const int PauseMsMax = 250;

    /// <summary>Runs an attempt until its write is not overtaken. The attempt reads the configuration itself.</summary>
    /// <exception cref="ApiException">Others were quicker every time.</exception>
    public static T Retry<T>(Func<T> attempt)
    {
        for (var tries = 1; tries <= TriesMax; tries++)
        {
            try
            {
                return attempt();
            }
            catch (Exception error) when (IsConflict(error))
            {
                // Writers that repeat in step would collide again.
                Task.Delay(RandomNumberGenerator.GetInt32(Math.Min(tries * 10, PauseMsMax))).Wait();
            }
        }

        throw new ApiException(ApiCodes.TooMany, Message.Of(
            "change-overtaken",
            $"other changes to the configuration interfered {TriesMax:tries} times: try again later"));
    }

    private static bool IsConflict(Exception error) =>
        error is CommandFailure { ExitCode: ExitCode } or ApiException { Problem.Code: ApiCodes.VersionConflict };
}
