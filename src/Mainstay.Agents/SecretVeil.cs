using Mainstay.Agents.Fencing;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents;

/// <summary>Masks secrets in an agent's output, which ends up in logs, the status and error messages.</summary>
public sealed class SecretVeil
{
    private const string Mask = "***";

    /// <summary>Shorter secrets are not masked, because they would match parts of ordinary words.</summary>
    private const int LengthMin = 4;

    private readonly List<string> _secrets;

    private SecretVeil(List<string> secrets) => _secrets = secrets;

    /// <summary>
    /// Creates a mask for the secrets that <see cref="SecretFiles"/> has resolved in these parameters.
    /// </summary>
    public static SecretVeil Of(IReadOnlyDictionary<string, string> configured, IReadOnlyDictionary<string, string> resolved) => new(
    [
        .. configured
            .Where(parameter => parameter.Value == SecretFiles.Marker)
            .Select(parameter => resolved.GetValueOrDefault(parameter.Key, SecretFiles.Marker))
            .Where(secret => secret.Length >= LengthMin && secret != SecretFiles.Marker)
            .OrderByDescending(secret => secret.Length),
    ]);

    internal RunOutcome Hide(RunOutcome outcome) => _secrets.Count == 0 ? outcome : outcome with
    {
        ExitReason = Hide(outcome.ExitReason),
        StandardOutput = Hide(outcome.StandardOutput),
        StandardError = Hide(outcome.StandardError),
    };

    /// <summary>Masks the reason and the output of a fence agent.</summary>
    public FenceResult Hide(FenceResult result) =>
        _secrets.Count == 0 ? result : result with { Reason = Hide(result.Reason), Output = Hide(result.Output) };

    private string Hide(string text) =>
        _secrets.Aggregate(text, static (rest, secret) => rest.Replace(secret, Mask, StringComparison.Ordinal));
}
