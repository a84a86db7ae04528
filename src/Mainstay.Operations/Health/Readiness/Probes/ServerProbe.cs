namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Reads the configuration of a well-known server, and has the server test it.</summary>
internal sealed class ServerProbe(PathProbe paths, KnownServer server, IReadOnlyDictionary<string, string> variables)
{
    /// <summary>On Red Hat's systems, the first start of Apache creates a certificate and a key with this name.</summary>
    private static readonly string[] s_generatedFiles = ["/etc/pki/tls/certs/localhost.crt", "/etc/pki/tls/private/localhost.key"];

    // With fs.protected_regular, root cannot open a file that the test has created in /tmp as another user.
    private bool WouldLeaveForeignFile => server.Approval is not null && paths.User is null && paths.Service.HasOutputInPublicFolder;

    // Redis changes into its folder while it reads its file, and versions before 7 also open their log.
    private bool WouldEnterClusterStorage => server.Name == "redis"
        && paths.Service.Answer().Observations.Any(found => found is { Provider: not null, Kind: not ObservationKind.Network });

    public void Check()
    {
        if (server.Name == "apache" && paths.Service.Question.Agent.StartsWith("systemd:", StringComparison.Ordinal))
        {
            paths.Service.Created.AddRange(s_generatedFiles);
        }

        var scan = new ConfigurationScan(paths, server);
        var areReadable = server.Files.Select(file => scan.ReadFileOrFolder(file, Need.Expected)).ToList();

        // The test of a configuration whose parts a resource provides would fail, or would keep that resource busy.
        var isComplete = !areReadable.Contains(false) && !scan.LacksIncludedFiles;
        if (server.Test.Count == 0 || !isComplete || WouldLeaveForeignFile || WouldEnterClusterStorage)
        {
            NoteSkippedTest();
            return;
        }

        var result = paths.Run([.. server.Test], [.. variables.Where(IsPassedOn).Select(pair => $"{pair.Key}={pair.Value}")]);
        var output = result.Error + result.Output;
        var hasPassed = result.Code == 0 || (server.Approval is { } words && output.Contains(words, StringComparison.Ordinal));
        if (hasPassed && server.Name == "postgres") new PostgreSqlProbe(paths, server.Test).Check();
        var isConclusive = server.SyntaxErrors is [] || server.SyntaxErrors.Any(error => output.Contains(error, StringComparison.Ordinal));
        if (!hasPassed && !isConclusive)
        {
            NoteSkippedTest();
            return;
        }

        // nginx first complains that this user cannot open its log.
        var relevant = output.Split('\n').Where(line => !line.Contains("open error log", StringComparison.Ordinal));
        var reason = ProbeTools.ReasonOf(new HostProgram(result.Code, string.Join('\n', relevant), Error: ""));
        if (!hasPassed && paths.Service.Created.Exists(path => reason.Text.Contains(path, StringComparison.Ordinal))) return;

        var problem = Message.Of("ready-test-fails", $"{server.Name:server} refuses its configuration: {reason:reason}");
        var need = MayBeCausedByTest(reason.Text) ? Need.Expected : Need.Required;
        paths.Service.Note(
            ObservationKind.ConfigurationTest, server.Name, need, ShellScript.Words(server.Test), hasPassed ? null : problem);
    }

    private void NoteSkippedTest() =>
        paths.Service.Note(ObservationKind.SkippedTest, server.Name, Need.Optional, command: "", problem: null);

    // The output of the test could repeat a password.
    private static bool IsPassedOn(KeyValuePair<string, string> variable) =>
        variable.Key is [not (>= '0' and <= '9'), ..]
        && variable.Key.All(character => char.IsAsciiLetterOrDigit(character) || character == '_')
        && Cib.Secrets.SecretMask.Hide(variable.Key, variable.Value) == variable.Value;

    private bool MayBeCausedByTest(string reason) =>
        !variables.All(IsPassedOn)
        || reason.Contains("Permission denied", StringComparison.OrdinalIgnoreCase)
        || reason.Contains("not permitted", StringComparison.OrdinalIgnoreCase)
        || reason.Contains("${", StringComparison.Ordinal);
}
