namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Reads the configuration of a well-known server, and has the server test it.</summary>
internal sealed class ServerProbe(PathProbe paths, KnownServer server, IReadOnlyDictionary<string, string> variables)
{
    public void Check()
    {
        var scan = new ConfigurationScan(paths, server);
        var areReadable = server.Files.Select(file => scan.ReadFileOrFolder(file, Need.Expected)).ToList();
        if (server.Test.Count == 0 || areReadable.Contains(false)) return;

        // The test of a configuration whose parts a resource provides would fail, or would keep that resource busy.
        if (scan.LacksIncludedFiles) return;
        string[] command = [.. variables.Where(IsPublic).Select(pair => $"{pair.Key}={pair.Value}"), .. server.Test];
        var result = paths.Service.Tools.RunAs(paths.User, command);
        var output = result.Error + result.Output;
        var hasPassed = result.Code == 0 || (server.Approval is { } words && output.Contains(words, StringComparison.Ordinal));

        // nginx first complains that this user cannot open its log.
        var relevant = output.Split('\n').Where(line => !line.Contains("open error log", StringComparison.Ordinal));
        var reason = ProbeTools.ReasonOf(new HostProgram(result.Code, string.Join('\n', relevant), Error: ""));
        if (!hasPassed && paths.Service.Created.Exists(path => reason.Text.Contains(path, StringComparison.Ordinal))) return;

        var problem = Message.Of("ready-test-fails", $"{server.Name:server} refuses its configuration: {reason:reason}");
        var need = MayBeCausedByTest(reason.Text) ? Need.Expected : Need.Required;
        paths.Service.Note(
            ObservationKind.ConfigurationTest, server.Name, need, ShellScript.Words(server.Test), hasPassed ? null : problem);
    }

    // Every user of the host can read the command line of the test.
    private static bool IsPublic(KeyValuePair<string, string> variable) =>
        Cib.Secrets.SecretMask.Hide(variable.Key, variable.Value) == variable.Value;

    private bool MayBeCausedByTest(string reason) =>
        !variables.All(IsPublic)
        || reason.Contains("Permission denied", StringComparison.OrdinalIgnoreCase)
        || reason.Contains("not permitted", StringComparison.OrdinalIgnoreCase)
        || reason.Contains("${", StringComparison.Ordinal);
}
