using System.Xml.Linq;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Records;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;

namespace Mainstay.Operations.Health;

/// <summary>
/// What drills have recorded about the fencing of a node. Times are seconds since 1970. The fencing history proves
/// nothing, because a device also reports success for a wrong plug.
/// </summary>
/// <param name="PassedAt">The last drill that has passed with the present settings.</param>
/// <param name="UnfinishedSince">The fencing of a drill that has not passed.</param>
/// <param name="IsOutdated">Whether a drill has passed with other settings.</param>
/// <param name="LacksSettings">Whether release 0.3.0 has recorded the drill, which did not record the settings.</param>
internal sealed record FencingProof(long? PassedAt, long? UnfinishedSince, bool IsOutdated, bool LacksSettings)
{
    /// <summary>What the drill of <see cref="PassedAt"/> has proven. Releases before 0.5.0 have not recorded that.</summary>
    public DrillScope? Scope { get; private init; }

    public static FencingProof Read(CibDocument cib, FencingMeans means, string node)
    {
        var entry = cib.Section("nodes")?.Elements("node").FirstOrDefault(element => element.Text("uname") == node);
        var passed = Time(ReservedRecords.ProofAttribute);
        var unfinished = Time(ReservedRecords.UnprovenAttribute);

        // A fence device may still point at the machine that the node ran on before it was reinstalled.
        if (passed <= Time(ReservedRecords.ReinstalledAttribute) || unfinished is not null) passed = null;

        var settings = OfLastDrill(ReservedRecords.ProofSettingsAttribute);
        var isOutdated = settings is not null && settings != DigestOf(cib, means, node);
        var device = isOutdated ? null : OfLastDrill(ReservedRecords.ProofDeviceAttribute);
        return new FencingProof(isOutdated ? null : passed, unfinished, isOutdated, passed is not null && settings is null)
        {
            Scope = device is null ? null : DrillScope.Of(cib, means, node, device),
        };

        string? Text(string name) => entry is null ? null : NvSetEditor.Value(entry, "instance_attributes", name);
        long? Time(string name) => uint.TryParse(Text(name), out var seconds) ? seconds : null;

        // The time ties a value to one drill, because an earlier release would renew only the proof.
        string? OfLastDrill(string name) => Text(name)?.Split('-', 2) is [var time, var value] && time == $"{passed}" ? value : null;
    }

    public static FencingProof Read(XDocument cib, string node, long now)
    {
        var document = Wrap(cib);
        return Read(document, new FencingMeans(document, now), node);
    }

    /// <summary>
    /// Records that a drill is about to fence. This comes first, because a wrong plug can cost the quorum, and the
    /// failure could not be stored then.
    /// </summary>
    public static void Begin(XDocument cib, string node, long now)
    {
        var document = Wrap(cib);
        var digest = DigestOf(document, new FencingMeans(document, now), node);
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.ProofAttribute, "");
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.ProofSettingsAttribute, $"{now}-{digest}");
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.UnprovenAttribute, $"{now}");
    }

    /// <summary>Records that the drill has passed with the settings that it had begun with, and which device has fenced.</summary>
    public static void Pass(XDocument cib, string node, long now, string? device = null)
    {
        var entry = CibTree.Nodes(cib).FirstOrDefault(element => element.Text("uname") == node);
        var begun = entry is null ? null : NvSetEditor.Value(entry, "instance_attributes", ReservedRecords.ProofSettingsAttribute);
        var settings = begun?.Split('-') is [_, var digest] ? $"{now}-{digest}" : "";
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.ProofAttribute, $"{now}");
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.ProofSettingsAttribute, settings);
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.ProofDeviceAttribute, device is null ? "" : $"{now}-{device}");
        RoutineEdits.SetAttribute(cib, node, ReservedRecords.UnprovenAttribute, "");
    }

    private static CibDocument Wrap(XDocument cib) =>
        CibDocument.FromRoot(new XElement("cib", cib.Root!.Attributes(), CibTree.Configuration(cib)));

    // Passwords are left out, because every reader of the CIB could test guesses against the digest.
    private static string DigestOf(CibDocument cib, FencingMeans means, string node)
    {
        var devices = means.Devices.Where(device => device.Covers(node) != false).SelectMany(device => device.Parameters
            .Where(pair => !SecretMask.IsSecret(pair.Key, "") && !SecretMask.IsSecret(pair.Key, pair.Value))
            .Select(pair => $"{device.Id} {pair.Key}={EmbeddedSecrets.Hide(pair.Value)}")
            .Append($"{device.Id} {device.Agent}"));
        var levels = FencingTopology.LevelsFor(cib, node).Select(level => $"{level.Index} {string.Join(',', level.Devices)}");
        return HostInspector.DigestOf(string.Join('\0', devices.Concat(levels).Order(StringComparer.Ordinal)))[..16];
    }
}
