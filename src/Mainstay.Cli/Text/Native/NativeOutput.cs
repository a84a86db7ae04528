using System.Text;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Cli.Text.Native;

/// <summary>
/// What a native tool prints: text to the two streams, or one XML document with the result and the errors
/// (spec/cli-crm.md section 2).
/// </summary>
internal sealed class NativeOutput
{
    private const string ApiVersion = "2.42";

    // Pacemaker prints these failures without the name of the tool.
    private static readonly string[] s_bareCodes =
    [
        "native-shadow-exists", "native-shadow-unknown", "native-shadow-empty", "native-shadow-creation-failed",
        "native-shadow-commit-failed", "native-shadow-removal-failed",
    ];

    private readonly ToolContext _context;
    private readonly string _tool;
    private readonly List<XElement> _elements = [];
    private readonly List<string> _errors = [];
    private readonly StringBuilder _text = new();
    private readonly string? _file;

    private NativeOutput(ToolContext context, string tool, IReadOnlyList<string> args, GivenOptions options)
    {
        _context = context;
        _tool = tool;
        Arguments = args;
        IsXml = options["output-as"] == "xml";
        IsSilent = options["output-as"] == "none";
        _file = options["output-to"] is { } file and not "-" ? file : null;
    }

    /// <summary>The options every tool with formatted output has.</summary>
    public static IReadOnlyList<Option> Options { get; } =
    [
        new('?', "help", null, "Show this help and exit"),
        new('h', "help", null, ""),
        new('\0', "help-all", null, "Show this help and exit"),
        new('$', "version", null, "Display software version and exit"),
        new('V', "verbose", null, "Print more detail"),
        new('\0', "output-as", "FORMAT", "Output format: text (default) or xml"),
        new('\0', "output-to", "DEST", "Output file name, or '-' for standard output"),
        new('\0', "text-fancy", null, ""), // lists have their bullets anyway
        new('Q', "quiet", null, "Print less"),
    ];

    /// <summary>The command line, which XML output repeats.</summary>
    public IReadOnlyList<string> Arguments { get; }

    /// <summary>The context for operations. Their reports appear in this output, in the wording of the tool.</summary>
    public OperationContext Context => field ??= new NativeContext(_context, this);

    /// <summary>Whether the output is XML.</summary>
    public bool IsXml { get; private init; }

    /// <summary>Whether nothing but errors is printed.</summary>
    private bool IsSilent { get; }

    /// <summary>What begins a warning in place of the name of the tool.</summary>
    private string? WarningPrefix { get; init; }

    /// <summary>Whether XML content was added.</summary>
    public bool HasElements => _elements.Count > 0;

    /// <summary>The output a command line asks for.</summary>
    public static NativeOutput Create(
        ToolContext context, string tool, IReadOnlyList<string> args, GivenOptions options) =>
        new(context, tool, args, options);

    /// <summary>XML output for a caller without a command line. The document repeats the given arguments.</summary>
    public static NativeOutput Xml(ToolContext context, string tool, IReadOnlyList<string> arguments) =>
        new(context, tool, arguments, new GivenOptions()) { IsXml = true };

    /// <summary>
    /// Runs operations for a command of crm or pcs, and prints their reports and failures as a native tool would.
    /// Scripts for crmsh and pcs know that wording.
    /// </summary>
    /// <returns>The exit status.</returns>
    public static int Run(ToolContext context, string tool, Action<NativeOutput> work, string? warningPrefix = null)
    {
        var output = new NativeOutput(context.WithName(tool), tool, [], new GivenOptions())
        {
            WarningPrefix = warningPrefix,
        };
        try
        {
            work(output);
        }
        catch (CommandFailure failure)
        {
            return output.Fail(failure);
        }

        return output.Finish(NativeExit.Ok);
    }

    /// <summary>The word that Pacemaker prints before a problem of the configuration.</summary>
    public static string PrefixOf(Report report) =>
        report.Severity == ReportSeverity.Error ? "error: " : "warning: ";

    /// <summary>A line of text output; XML output has elements instead.</summary>
    public void Line(string text)
    {
        if (!IsXml)
        {
            _text.Append(text).Append('\n');
        }
    }

    /// <summary>Lines of text output, each with its end; XML output has elements instead.</summary>
    public void Text(string text)
    {
        if (!IsXml)
        {
            _text.Append(text);
        }
    }

    /// <summary>A text as it is, or in XML the same text in an element.</summary>
    public void Raw(string elementName, string text)
    {
        if (IsXml)
        {
            _elements.Add(new XElement(elementName, new XCData(text)));
        }
        else
        {
            _text.Append(text);
        }
    }

    /// <summary>An element of XML output.</summary>
    public void Element(XElement element)
    {
        if (IsXml)
        {
            _elements.Add(element);
        }
    }

    /// <summary>A counted list of XML output.</summary>
    public void List(string name, IEnumerable<XElement> items)
    {
        var all = items.ToList();
        Element(new XElement("list", new XAttribute("name", name), new XAttribute("count", all.Count), all));
    }

    /// <summary>A report goes to standard error, or into the list of errors at the end of XML output.</summary>
    /// <param name="report">The report.</param>
    /// <param name="prefix">What the tool prints before it.</param>
    public void Error(Report report, string prefix = "")
    {
        if (IsXml) _errors.Add(prefix + report.Text);
        else _context.Emit(report, prefix + report.Text, _context.Error);
    }

    /// <summary>A warning that Pacemaker does not give. It goes to standard error in every format.</summary>
    public void Warn(Report warning) => Remark(warning.AsWarning(), WarningPrefix ?? $"{_tool}: warning: ");

    /// <summary>Prints a report after a prefix. It goes to standard error in every format.</summary>
    public void Remark(Report report, string prefix) => _context.Emit(report, prefix + report.Text, _context.Error);

    /// <summary>A wrong command line.</summary>
    public int Usage(Report mistake) => Fail(new CommandFailure(mistake, NativeExit.Usage));

    /// <summary>Ends the tool with a failure, whose reasons are printed after the name of the tool.</summary>
    public int Fail(CommandFailure failure)
    {
        var isBare = failure.Reports is [var only] && s_bareCodes.Contains(only.Code, StringComparer.Ordinal);
        var prefix = isBare ? "" : $"{_tool}: ";
        if (!IsXml)
        {
            foreach (var (index, report) in failure.Reports.Index()) Error(report, index == 0 ? prefix : "");
        }
        else if (ExplainedFailure.Split(failure) is var (problem, explanation))
        {
            // Programs compare the errors of XML output, so the explanation goes to standard error instead.
            Remark(failure.Reports[0] with { Message = explanation }, prefix);
            _errors.Add(prefix + problem.Text);
        }
        else
        {
            _errors.Add(prefix + string.Join('\n', failure.Reports));
        }

        return Finish(failure.ExitCode);
    }

    /// <summary>
    /// Ends the tool with a report that is printed as it is. Pacemaker ends with 0 after some of them.
    /// </summary>
    public int Fail(int code, Report report)
    {
        Error(code == NativeExit.Ok ? report with { Severity = ReportSeverity.Info } : report);
        return Finish(code);
    }

    /// <summary>Ends the tool with a report that is printed as it is, and with Mainstay's explanation.</summary>
    public int Fail(int code, Report report, Message explanation)
    {
        if (!IsXml) return Fail(code, ExplainedFailure.Of(code, report, explanation).Reports[0]);
        Remark(report with { Message = explanation }, $"{_tool}: ");
        return Fail(code, report);
    }

    /// <summary>Writes everything out.</summary>
    /// <param name="code">The exit status.</param>
    /// <returns>The exit status.</returns>
    public int Finish(int code)
    {
        if (!IsXml)
        {
            return Write(_text.ToString(), code);
        }

        var status = new XElement(
            "status", new XAttribute("code", code), new XAttribute("message", NativeExit.Text(code)));
        if (_errors.Count > 0)
        {
            status.Add(new XElement("errors", _errors.Select(error => new XElement("error", error))));
        }

        var request = string.Join(' ', Arguments.Prepend(_tool).Select(Quote));
        var result = new XElement(
            "pacemaker-result",
            new XAttribute("api-version", ApiVersion),
            new XAttribute("request", request),
            _elements,
            status);
        return Write(CibWriter.Print(result), code);
    }

    private int Write(string text, int code)
    {
        if (IsSilent)
        {
            return code;
        }

        if (_file is null)
        {
            _context.Out.Write(text);
            _context.Out.Flush();
            return code;
        }

        try
        {
            File.WriteAllText(_file, text);
            return code;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var failure = Report.Error("file-unwritable", $"cannot write {_file:file}: {error.Message:reason}");
            _context.Emit(failure, $"{_tool}: {failure.Text}", _context.Error);
            return NativeExit.CannotCreate;
        }
    }

    private static string Quote(string argument)
    {
        if (argument.Length > 0 && argument.All(IsPlain)) return argument;
        return $"'{argument.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }

    private static bool IsPlain(char character) =>
        char.IsAsciiLetterOrDigit(character) || "-_=./:,@+".Contains(character, StringComparison.Ordinal);
}
