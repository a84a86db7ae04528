using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The two answers for the cluster and for each service, and the root cause of an emergency.</summary>
internal static class VerdictMetrics
{
    /// <summary>Prometheus keeps each distinct label for ever, and may refuse a scrape with a long one.</summary>
    private const int SentenceLengthMax = 500;

    /// <summary>Adds all of them.</summary>
    /// <param name="set">Takes the values.</param>
    /// <param name="report">Has the answers.</param>
    /// <param name="learnSecrets">Reads the configuration's secrets. Only an emergency needs them.</param>
    public static void Collect(MetricSet set, HealthReport report, Func<SecretMask> learnSecrets)
    {
        AddAnswer(set.Family(MetricCatalog.ClusterRuns), report.Runs);
        AddAnswer(set.Family(MetricCatalog.ClusterSurvives), report.Survives);
        var runs = set.Family(MetricCatalog.ServiceRuns);
        var survives = set.Family(MetricCatalog.ServiceSurvives);
        var blockers = set.Family(MetricCatalog.ServiceBlocker);
        foreach (var service in report.Services.Where(service => !service.IsSwitchedOff))
        {
            AddAnswer(runs, service.Runs, service.Name);
            AddAnswer(survives, service.Survives, service.Name);
            if (service.Blockers is [var root, ..]) blockers.Add(1, DatabaseText.Word(root.Kind), service.Name);
        }

        if (report.Emergency is not { } emergency) return;
        var secrets = learnSecrets();
        var kind = emergency.Kind is { } known ? DatabaseText.Word(known) : null;
        set.Family(MetricCatalog.RootCause).Add(1, AsLabel(emergency.Cause, secrets), AsLabel(emergency.Consequence, secrets), kind);
    }

    private static void AddAnswer(MetricFamily family, Conclusion? conclusion, params string[] service)
    {
        var given = conclusion?.Answer ?? VerdictAnswer.Unknown;
        foreach (var answer in Enum.GetValues<VerdictAnswer>()) family.Add(answer == given, [DatabaseText.Word(answer), .. service]);
    }

    private static string AsLabel(Message sentence, SecretMask secrets)
    {
        var text = sentence.Text;
        foreach (var quote in QuotesIn(sentence).OrderByDescending(quote => quote.Length))
        {
            // A single word is a name. A mask there would betray a password that equals it.
            var shown = quote.Contains(' ', StringComparison.Ordinal) ? secrets.ApplyToReason(quote) : EmbeddedSecrets.Hide(quote);
            text = text.Replace(quote, shown, StringComparison.Ordinal);
        }

        if (text.Length <= SentenceLengthMax) return text;
        return text[..(char.IsHighSurrogate(text[SentenceLengthMax - 1]) ? SentenceLengthMax - 1 : SentenceLengthMax)] + "...";
    }

    private static IEnumerable<string> QuotesIn(Message message) => message.Code == Message.VerbatimCode
        ? new[] { message.Text }.Where(text => text.Length > 0)
        : message.Arguments.SelectMany(argument => QuotesIn(argument.Message ?? Message.Verbatim(argument.Value)));
}
