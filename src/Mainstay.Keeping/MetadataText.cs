namespace Mainstay.Keeping;

/// <summary>Writes the meta-data of the agents that have keepers.</summary>
internal static class MetadataText
{
    public const string Required = " required=\"1\"";
    public const string Reloadable = " reloadable=\"1\"";

    public static string Promotable(string agent, string summary, string description, IEnumerable<string> parameters) => $"""
        <?xml version="1.0"?>
        <resource-agent name="{agent}" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">{description}</longdesc>
          <shortdesc lang="en">{summary}</shortdesc>
          <parameters>
        {string.Join('\n', parameters)}
          </parameters>
          <actions>
            <action name="start" timeout="120s" />
            <action name="stop" timeout="120s" />
            <action name="promote" timeout="300s" />
            <action name="demote" timeout="120s" />
            <action name="monitor" timeout="60s" interval="10s" role="Promoted" />
            <action name="monitor" timeout="60s" interval="11s" role="Unpromoted" />
            <action name="reload-agent" timeout="60s" />
            <action name="validate-all" timeout="20s" />
            <action name="meta-data" timeout="5s" />
          </actions>
        </resource-agent>
        """;

    public static string Parameter(
        string name, string description, string attributes = "", object? usual = null, IReadOnlyList<string>? choices = null)
    {
        var type = choices is not null ? "select" : usual switch { int => "integer", bool => "boolean", _ => "string" };
        var options = string.Concat((choices ?? []).Select(word => $"<option value=\"{word}\" />"));
        var fallback = usual is null ? "" : $" default=\"{usual}\"".ToLowerInvariant();
        return $"""
                <parameter name="{name}"{attributes}>
                  <longdesc lang="en">{description}.</longdesc>
                  <shortdesc lang="en">{description}</shortdesc>
                  <content type="{type}"{fallback}>{options}</content>
                </parameter>
            """;
    }
}
