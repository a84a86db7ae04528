using System.Text.RegularExpressions;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>A remote node may have fewer rights than a member, so it must not choose the commands that root is shown.</summary>
internal static partial class RemoteAnswers
{
    [GeneratedRegex(
        @"\A(?:namei -l|sha256sum|ls -l|id|getent group|command -v|systemctl (?:status|cat)) [\w/][\w/.@-]*\z",
        RegexOptions.NonBacktracking)]
    private static partial Regex HarmlessCommand { get; }

    /// <summary>The answer without other commands, and without the nulls that JSON allows in lists.</summary>
    public static ReadinessAnswer Restrict(ReadinessAnswer answer) => new(
        answer.Services.Where(pair => pair.Value is not null).ToDictionary(
            pair => pair.Key,
            pair => pair.Value with
            {
                Observations = Restrict(pair.Value.Observations),
                Ports = [.. pair.Value.Ports.OfType<ServicePort>()],
            },
            StringComparer.Ordinal),
        Restrict(answer.Host),
        answer.Listeners?.OfType<ListeningSocket>().ToList(),
        answer.Firewall is { } firewall ? firewall with { Rules = [.. firewall.Rules.OfType<PortRule>()] } : null);

    private static List<HostObservation> Restrict(IEnumerable<HostObservation?> observations) =>
    [
        .. observations.OfType<HostObservation>().Select(
            found => HarmlessCommand.IsMatch(found.Command) ? found : found with { Command = MemberRules.Doctor }),
    ];
}
