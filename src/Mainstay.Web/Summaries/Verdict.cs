namespace Mainstay.Web.Summaries;

/// <summary>A short answer with its reason.</summary>
/// <param name="Tone">The class of its colour: <c>good</c>, <c>warning</c>, <c>error</c> or <c>info</c>.</param>
/// <param name="Answer">The answer.</param>
/// <param name="Reason">One or two sentences; empty if the answer says all.</param>
public sealed record Verdict(string Tone, string Answer, string Reason = "")
{
    /// <summary>The icon of a tone, so that no answer depends on its colour alone.</summary>
    public static string IconOf(string tone) => tone switch
    {
        "good" => "check_circle",
        "warning" => "warning",
        "error" => "error",
        _ => "help",
    };
}
