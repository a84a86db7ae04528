using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Calls;

/// <summary>
/// What a call has answered. pcsd's protocol reports some failures inside an answer with the status 200.
/// </summary>
/// <param name="Body">The text for the caller.</param>
/// <param name="HasFailed">Whether the answer reports that the work, or a part of it, was not done.</param>
public sealed record CallAnswer(string Body, bool HasFailed)
{
    private static readonly string[] s_failures =
        ["fail", "failed", "unexpected", "conflict", "not_running", "bad_command", "wrong_cluster_name"];

    /// <summary>The answer for what a call has returned.</summary>
    internal static CallAnswer Of(JsonNode answer) =>
        new(answer.TextAt() ?? answer.ToJsonString(), ReportsFailure(answer));

    // A code is a word, or the exit code of a command.
    private static bool ReportsFailure(JsonNode? node) =>
        s_failures.Contains(node.TextAt("code") ?? node.TextAt("status"))
        || node.NumberAt("code") != 0
        || node.MembersAt("result").Any(file => file.Value.TextAt() != "accepted")
        || node.MembersAt().Any(member => ReportsFailure(member.Value));
}
