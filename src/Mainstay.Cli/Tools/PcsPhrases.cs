namespace Mainstay.Cli.Tools;

/// <summary>
/// The phrases that differ under the name <c>pcs</c>, where scripts know them. Many of these messages are made on another host, or
/// below the command line, where the name is not known.
/// </summary>
internal static class PcsPhrases
{
    /// <summary>The text of a message, and of the messages inside it, as pcs prints it.</summary>
    public static string TextOf(Message message)
    {
        var text = message.Text;
        foreach (var inner in message.Arguments.Select(argument => argument.Message).OfType<Message>())
        {
            if (inner.Text.Length > 0) text = text.Replace(inner.Text, TextOf(inner), StringComparison.Ordinal);
        }

        return PhraseOf(message.Code) is var (own, ofPcs) ? text.Replace(own, ofPcs, StringComparison.Ordinal) : text;
    }

    private static (string Own, string OfPcs)? PhraseOf(string code) => code switch
    {
        "host-login-needed" or "host-not-introduced" => ("'mainstay host auth", "'pcs host auth"),
        "host-is-no-arbiter" or "arbiter-silent" => ("'mainstay qdevice", "'pcs qdevice"),
        "certificate-remedy" => ("'mainstay pcsd", "'pcs pcsd"),
        "backup-foreign" => ("'mainstay config", "'pcs config"),
        "use-guest-command" or "create-is-not-for-remote" or "create-is-not-for-guest" => ("'mainstay cluster", "'pcs cluster"),
        "cluster-not-configured-here" or "ring-configuration-not-found" => ("'mainstay cluster create'", "'cluster setup'"),
        "expect-true-or-false" or "expected-pacemaker-boolean" => ("a boolean", "a pacemaker boolean"),
        "fence-device-in-group" => ("it does not belong in a group", "pcs 0.12 does not put it into a group"),
        _ => null,
    };
}
