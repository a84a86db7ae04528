using Mainstay.Agents.Fencing;
using Mainstay.Agents.Queueing;
using Mainstay.Cib.Secrets;

namespace Mainstay.Agents;

/// <summary>Masks secrets in an agent's words, before they reach logs, the status and recordings.</summary>
/// <remarks>
/// Programs read an agent's standard output, and a password may equal a word there. That output therefore loses only
/// the secrets of <see cref="SecretFiles"/>.
/// </remarks>
public sealed class SecretVeil
{
    private const string StoredMask = "***";

    /// <summary>Shorter secrets are not masked, because they would match parts of ordinary words.</summary>
    private const int LengthMin = 4;

    private readonly List<string> _stored;
    private readonly IReadOnlyDictionary<string, string> _parameters;

    private SecretVeil(List<string> stored, IReadOnlyDictionary<string, string> parameters)
    {
        _stored = stored;
        _parameters = parameters;
    }

    // Most runs say nothing, so the parameters are searched only on demand.
    private SecretMask Mask => field ??= LearnParameters();

    /// <summary>Creates a mask for the secrets among the parameters of an agent.</summary>
    /// <param name="configured">The parameters as the configuration has them.</param>
    /// <param name="resolved">The same with the values from <see cref="SecretFiles"/>.</param>
    public static SecretVeil Of(
        IReadOnlyDictionary<string, string> configured, IReadOnlyDictionary<string, string> resolved)
    {
        var stored = configured
            .Where(parameter => parameter.Value == SecretFiles.Marker)
            .Select(parameter => resolved.GetValueOrDefault(parameter.Key, SecretFiles.Marker))
            .Where(secret => secret.Length >= LengthMin && secret != SecretFiles.Marker)
            .OrderByDescending(secret => secret.Length);
        return new SecretVeil([.. stored], resolved);
    }

    /// <summary>Masks the reason and the output of a fence agent.</summary>
    public FenceResult Hide(FenceResult result) =>
        result with { Reason = HideReason(result.Reason), Output = HideStored(result.Output) };

    /// <summary>Masks an exit reason, and shortens a very long one.</summary>
    public string HideReason(string reason) => EmbeddedSecrets.HideInSentence(LongText.Shorten(HideAll(reason)));

    internal RunOutcome Hide(RunOutcome outcome) => outcome with
    {
        ExitReason = HideReason(outcome.ExitReason),
        StandardOutput = HideStored(outcome.StandardOutput),
        StandardError = HideAll(outcome.StandardError),
    };

    private string HideAll(string text) => text.Length == 0 ? text : Mask.Apply(HideStored(text));

    private string HideStored(string text) =>
        _stored.Aggregate(text, static (rest, secret) => rest.Replace(secret, StoredMask, StringComparison.Ordinal));

    private SecretMask LearnParameters()
    {
        var mask = new SecretMask();
        foreach (var (name, value) in _parameters)
        {
            // The cluster's own variables include 'CRM_meta_notify_key_operation=start'.
            if (!name.StartsWith("CRM_meta_notify_", StringComparison.Ordinal)) mask.Learn(name, value);
        }

        return mask;
    }
}
