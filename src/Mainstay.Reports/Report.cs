using System.Diagnostics.CodeAnalysis;

namespace Mainstay.Reports;

/// <summary>An error, a warning or a piece of information that a command has for its caller.</summary>
public sealed record Report(ReportSeverity Severity, Message Message, ReportCategory Category = ReportCategory.General)
{
    /// <summary>Whether the caller can force the command in spite of this error.</summary>
    public bool CanForce { get; init; }

    /// <summary>The words that a command line adds to the message, to name the option that overrides it.</summary>
    public string OverrideHint { get; init; } = "";

    /// <summary>What the report means.</summary>
    public string Code => Message.Code;

    /// <summary>The English text for a command line.</summary>
    public string Text => Message.Text + OverrideHint;

    /// <summary>An error with arguments, as in <see cref="Message.Of(string, MessageBuilder)"/>.</summary>
    public static Report Error(string code, MessageBuilder text, ReportCategory category = ReportCategory.General) =>
        new(ReportSeverity.Error, text.ToMessage(code), category);

    /// <summary>An error without arguments.</summary>
    public static Report Error(
        string code, [ConstantExpected] string text, ReportCategory category = ReportCategory.General) =>
        new(ReportSeverity.Error, new Message(code, text, []), category);

    /// <summary>A warning with arguments.</summary>
    public static Report Warning(string code, MessageBuilder text, ReportCategory category = ReportCategory.General) =>
        new(ReportSeverity.Warning, text.ToMessage(code), category);

    /// <summary>A warning without arguments.</summary>
    public static Report Warning(string code, [ConstantExpected] string text) =>
        new(ReportSeverity.Warning, new Message(code, text, []));

    /// <summary>Information with arguments.</summary>
    public static Report Info(string code, MessageBuilder text) => new(ReportSeverity.Info, text.ToMessage(code));

    /// <summary>Information without arguments.</summary>
    public static Report Info(string code, [ConstantExpected] string text) =>
        new(ReportSeverity.Info, new Message(code, text, []));

    /// <summary>The same error, which <c>--force</c> overrides.</summary>
    public Report AsForceable() => this with { CanForce = true, OverrideHint = ", use --force to override" };

    /// <summary>The same error, which can be forced and says so in its own text.</summary>
    public Report WithForceNamed() => this with { CanForce = true };

    /// <summary>The same report as a warning, for a command that goes on.</summary>
    public Report AsWarning() => this with { Severity = ReportSeverity.Warning, CanForce = false, OverrideHint = "" };

    /// <summary>The English text for a command line.</summary>
    public override string ToString() => Text;
}
