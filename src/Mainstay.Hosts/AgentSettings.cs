using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>The node agent's settings: pcsd's variables, from the environment or pcsd's file.</summary>
public sealed class AgentSettings(HostPaths paths, Func<string, string?> environment)
{
    /// <summary>The port.</summary>
    public int Port => this["PCSD_PORT"] is not { } text ? KnownHost.UsualPort
        : ushort.TryParse(text, out var port) ? port : throw new HostException(Message.Of(
            "agent-port-invalid", $"PCSD_PORT is '{text:value}', which is not a valid port number"));

    /// <summary>The addresses to listen on; none for all.</summary>
    public IReadOnlyList<string> Addresses =>
        (this["PCSD_BIND_ADDR"] ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>A variable, or null.</summary>
    public string? this[string name] => environment(name) ?? Array.ConvertAll(["default/pcsd", "sysconfig/pcsd"], paths.InEtc)
        .SelectMany(file => Assignments(HostFile.ReadText(file) ?? "")).LastOrDefault(pair => pair.Key == name).Value;

    /// <summary>The lines <c>NAME=value</c> of a settings file.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Assignments(string text) => Lines(text)
        .Select(line => line.Split('=', 2, StringSplitOptions.TrimEntries)).Where(parts => parts is [not ['#', ..], _])
        .Select(parts => KeyValuePair.Create(parts[0], parts[1].Trim('"', '\'')));

    // An array of all lines would take many times the size of a wrong file.
    private static IEnumerable<string> Lines(string text)
    {
        for (var start = 0; start < text.Length;)
        {
            var end = text.IndexOf('\n', start);
            if (end < 0) end = text.Length;
            yield return text[start..end];
            start = end + 1;
        }
    }
}
