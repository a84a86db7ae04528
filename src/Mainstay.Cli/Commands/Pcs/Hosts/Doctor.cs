using System.Text.Json.Nodes;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Diagnosis;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>doctor</c>.</summary>
internal static class Doctor
{
    /// <summary><c>doctor [NODE...]</c>. The exit code is 1 if there is a problem.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var findings = Examine(session, args);
        if (session.WantsJson) session.Print([Json.Print(ToJson(findings))]);
        else session.Out.Write(DoctorText.Print(findings));
        return findings.Problems.Count > 0 ? 1 : 0;
    }

    private static DoctorFindings Examine(PcsSession session, IReadOnlyList<string> args)
    {
        var doctor = new ClusterDoctor(session.Hosts);
        if (args.Count == 0) return doctor.ExamineAll();
        if (doctor.AreMembers(args)) return doctor.ExamineMembers(args);
        return doctor.ExaminePlan(SetupSyntax.Parse(session, [ClusterDoctor.PlanName, .. args]));
    }

    private static JsonObject ToJson(DoctorFindings findings)
    {
        var problems = findings.Problems.Select(problem =>
            Json.Object(("host", problem.Host), ("layer", problem.Layer), ("text", problem.Text.Text), ("code", problem.Code)));
        return Json.Object(
            ("watchdogs", StatusJson.Watchdogs(findings.Watchdogs)),
            ("problems", Json.Array(problems)),
            ("health", StatusJson.Health(findings.Health)));
    }
}
