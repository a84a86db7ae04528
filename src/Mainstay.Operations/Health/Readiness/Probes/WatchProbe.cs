using System.Globalization;
using Mainstay.Hosts.Setup;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>What a running unit hides from its monitor.</summary>
/// <param name="Workers">The units behind a wrapper that have to stay active.</param>
/// <param name="HasProcess">Whether the unit has a process itself.</param>
/// <param name="RestartsItself">Whether a drop-in wins over the cluster's <c>Restart=no</c>.</param>
public sealed record UnitInsight(IReadOnlyList<string> Workers, bool HasProcess, bool RestartsItself);

/// <summary>Looks at a service on the node that runs it, for what its monitors do not report.</summary>
internal static class WatchProbe
{
    private const int HandshakeSeconds = 3;

    /// <summary>Notes the units and processes behind a running unit.</summary>
    public static void CheckUnit(ServiceCheck probe, string unit, bool restartsItself)
    {
        if (!probe.Question.Works) return;
        if (probe.ShowsCrash != false)
        {
            if (restartsItself) probe.Insight = new UnitInsight(Workers: [], HasProcess: true, RestartsItself: true);
            return;
        }

        var root = Show(unit);
        var workers = new UnitFamily(Show).Behind(root).Where(held => held.Role == UnitRole.Worker);
        probe.Insight = new UnitInsight([.. workers.Select(held => held.Name)], root.HasProcess, restartsItself);

        ShownUnit Show(string name) =>
            new(probe.Tools.Run("systemctl", "show", $"--property={ShownUnit.Properties}", "--", name).OrFail("'systemctl show'"));
    }

    /// <summary>Notes the certificate that the server of a check shows, if it ends soon.</summary>
    public static void CheckCertificate(ServiceCheck probe)
    {
        var parameters = probe.Question.Parameters;
        if (!probe.Question.Works || UrlCheck.Parse(parameters.GetValueOrDefault("url", "")) is not { } url) return;
        var check = new UrlCheck(url.OriginalString, parameters.GetValueOrDefault("connect_to"), HandshakeSeconds);
        var life = check.ReadCertificateAsync(probe.Tools.Context.Clock).GetAwaiter().GetResult();
        var now = probe.Tools.Context.Now;
        if (life is null || !life.EndsSoon(now)) return;
        var server = $"{url.Host}:{url.Port}";
        var end = life.End.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
        var problem = life.End <= now
            ? Message.Of("ready-certificate-expired", $"the certificate of {server:server} expired on {end:time}")
            : Message.Of("ready-certificate-expires", $"the certificate of {server:server} expires on {end:time}");
        var command = ShellScript.Words(["mainstay", "resource", "config", probe.Question.Resource]);
        probe.Note(ObservationKind.Certificate, server, Need.Optional, command, problem);
    }

    /// <summary>A check whose program is missing counts as passed, so only this notices it.</summary>
    public static void CheckCommand(ServiceCheck probe, ProgramProbe programs)
    {
        var words = UnitDefinition.Split(probe.Question.Parameters.GetValueOrDefault("command", ""));
        if (words is not [var program, ..] || program.Any(letter => !char.IsAsciiLetterOrDigit(letter) && !"/._-".Contains(letter))) return;

        // A word that the working node lacks too is one of the shell's own.
        programs.CheckProgram(program, program.StartsWith('/') ? Need.Required : Need.Possible);
    }
}
