using System.Text.Json;

namespace Mainstay.Volumes.Agent;

/// <summary>Starts, asks and ends the keeper of a volume.</summary>
internal sealed class VolumeKeeperClient(LocalVolume volume, VolumeQuestion question) : KeeperClient<VolumeAnswer>(
    volume.Keeper, ["keeper", volume.Name], new KeeperJournal(VolumeNames.LogTag(volume.Name), question.Secret))
{
    /// <summary>A new keeper draws a new token, so it must not take over while a failover could be under way.</summary>
    protected override bool IsOutdated(VolumeAnswer answer) =>
        RenewsProgram && answer.Program != KeeperFiles.ThisProgram && answer.IsCalm
        && answer.Report is { Phase: KeeperPhase.Primary, IsFrozen: false }
            or { Phase: KeeperPhase.Following or KeeperPhase.Copying, Score: not KeeperScores.Successor }
            or { Phase: KeeperPhase.Held or KeeperPhase.Failing };

    protected override byte[] WriteQuestion() => JsonSerializer.SerializeToUtf8Bytes(question, VolumeSocketJson.Default.VolumeQuestion);

    protected override VolumeAnswer? ReadAnswer(string? line) => KeeperJson.TryRead(line, VolumeSocketJson.Default.VolumeAnswer);
}
