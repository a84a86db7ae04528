using System.Text.Json;
using System.Text.Json.Serialization;
using Mainstay.Platform.Watchdog;
using Mainstay.Reports;

namespace Mainstay.Manager.Watchdog;

/// <summary>Keeps the <see cref="WatchdogEvidence"/> of a host on its disk.</summary>
internal sealed class EvidenceStore(WatchdogFiles files)
{
    private const int Format = 1;

    /// <summary>The last note of the tester can be this much older than the reset on a busy disk.</summary>
    private const int EarlySlackMs = 1500;

    /// <summary>
    /// Assesses a device from the stored evidence. An unreadable file may hide a failed test, so the device is then
    /// unusable.
    /// </summary>
    public WatchdogReport Judge(WatchdogDescription device, int timeoutMs, Message? problem)
    {
        try
        {
            return Read(device).Judge(device, timeoutMs, problem);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            problem ??= device.Problem ?? WatchdogErrors.ReasonOf(exception);
            return new WatchdogEvidence(device.Device).Judge(device, timeoutMs, problem);
        }
    }

    /// <summary>The evidence about this device with this driver. A test whose tester is gone is concluded.</summary>
    /// <exception cref="IOException">The file is damaged or unreadable.</exception>
    public WatchdogEvidence Read(WatchdogDescription device)
    {
        // The tester writes its result before it ends, so the lock must be looked at before the file.
        var hasTester = ManagerLock.IsHeld(files.TesterLock);
        var evidence = ReadAll().FirstOrDefault(
            entry => entry.Device == device.Device && entry.Identity == device.Identity)
            ?? new WatchdogEvidence(device.Device, device.Identity);
        if (evidence.LastTest is not { Outcome: WatchdogTestOutcome.Running } test) return evidence;

        var isSameBoot = File.Exists(files.TestMarker) && File.ReadAllText(files.TestMarker) == test.Id;
        if (!isSameBoot) return evidence.With(ConcludeAfterBoot(test));
        if (hasTester || ManagerLock.IsHeld(files.TesterLock)) return evidence;
        return evidence.With(Inconclusive(test, "the tester was killed before the host went down"));
    }

    /// <summary>Stores the evidence about one device, and keeps that about others.</summary>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    public void Write(WatchdogEvidence evidence)
    {
        var others = ReadAll().Where(entry => entry.Device != evidence.Device || entry.Identity != evidence.Identity);
        var content = new EvidenceFile(Format, [.. others, evidence]);
        Directory.CreateDirectory(Path.GetDirectoryName(files.Evidence)!);
        DurableFile.Write(
            files.Evidence, JsonSerializer.SerializeToUtf8Bytes(content, EvidenceJson.Default.EvidenceFile));
    }

    /// <summary>Removes all test results and the administrator's declarations of trust.</summary>
    public void Forget() => DurableFile.Delete(files.Evidence);

    private static WatchdogTestRun ConcludeAfterBoot(WatchdogTestRun test)
    {
        var earliestMs = Math.Max(test.TimeoutMs - EarlySlackMs, test.TimeoutMs / 2);
        if (test.AliveMs < earliestMs) return Inconclusive(test, "the host went down before the timeout had passed");
        var isInTime = test.AliveMs <= (2L * test.TimeoutMs) + WatchdogEvidence.ResetSlackMs;
        return test with { Outcome = isInTime ? WatchdogTestOutcome.Passed : WatchdogTestOutcome.Failed };
    }

    private static WatchdogTestRun Inconclusive(WatchdogTestRun test, string reason) =>
        test with { Outcome = WatchdogTestOutcome.Inconclusive, Reason = reason };

    private IReadOnlyList<WatchdogEvidence> ReadAll()
    {
        if (!File.Exists(files.Evidence)) return [];
        var advice = Message.Of("advice-forget-watchdog", "remove it with 'mainstay stonith watchdog forget'");
        try
        {
            var content =
                JsonSerializer.Deserialize(File.ReadAllBytes(files.Evidence), EvidenceJson.Default.EvidenceFile);
            if (content?.Format == Format && content.Devices.All(entry => entry is not null)) return content.Devices;
            throw WatchdogErrors.Failure(Message.Of(
                "watchdog-evidence-format",
                $"{files.Evidence:file} has a format that this version does not know; {advice:remedy}"));
        }
        catch (JsonException exception)
        {
            var reason = Message.Of("watchdog-evidence-damaged", $"{files.Evidence:file} is damaged; {advice:remedy}");
            throw WatchdogErrors.Failure(reason, exception);
        }
    }
}

/// <summary>The content of the evidence file.</summary>
internal sealed record EvidenceFile(int Format, IReadOnlyList<WatchdogEvidence> Devices);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(EvidenceFile))]
internal sealed partial class EvidenceJson : JsonSerializerContext;
