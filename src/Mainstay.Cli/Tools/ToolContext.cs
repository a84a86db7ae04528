using System.Runtime.InteropServices;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Tools;

/// <summary>What a tool sees of the world: its streams, its environment and the facts of the terminal. Tests hand in their own.</summary>
internal sealed class ToolContext : OperationContext
{
    private readonly Func<TextWriter> _openError;
    private readonly Func<TextReader> _openInput;
    private readonly Func<TerminalFacts> _findTerminal;
    private readonly Lazy<CancellationToken> _cancellation;

    /// <summary>Creates a context over any streams.</summary>
    /// <param name="invokedName">The name that the user typed: basename of <c>argv[0]</c>, for usage lines.</param>
    /// <param name="output">Standard output.</param>
    /// <param name="error">Standard error.</param>
    /// <param name="input">Standard input.</param>
    /// <param name="environment">Looks up an environment variable; <see langword="null"/> where it is not set.</param>
    /// <param name="terminal">Facts of the terminal behind <paramref name="output"/>.</param>
    /// <param name="cancellation">Makes the token that Ctrl-C and SIGTERM cancel; called once, on first use.</param>
    public ToolContext(
        string invokedName,
        TextWriter output,
        TextWriter error,
        TextReader input,
        Func<string, string?> environment,
        TerminalFacts terminal,
        Func<CancellationToken>? cancellation = null)
        : this(invokedName, output, () => error, () => input, environment, () => terminal, cancellation)
    {
    }

    // Most commands need neither input nor the facts of the terminal, and a good end needs no standard error.
    private ToolContext(
        string invokedName,
        TextWriter output,
        Func<TextWriter> error,
        Func<TextReader> input,
        Func<string, string?> environment,
        Func<TerminalFacts> terminal,
        Func<CancellationToken>? cancellation)
        : base(invokedName, environment)
    {
        Out = output;
        _openError = error;
        _openInput = input;
        _findTerminal = terminal;
        _cancellation = new Lazy<CancellationToken>(cancellation ?? (static () => CancellationToken.None));
    }

    /// <summary>Standard output. Every write reaches the file descriptor at once: build large texts first, then write them whole.</summary>
    public TextWriter Out { get; }

    /// <summary>Standard error.</summary>
    public TextWriter Error => field ??= _openError();

    /// <summary>Standard input.</summary>
    public override TextReader In => field ??= _openInput();

    /// <summary>Whether standard input is a terminal.</summary>
    public bool IsTyped => In is StreamReader && !Console.IsInputRedirected;

    /// <summary>Facts of the terminal behind <see cref="Out"/>.</summary>
    public TerminalFacts Terminal => field ??= _findTerminal();

    /// <summary>
    /// Cancelled by SIGINT and SIGTERM. The handlers are installed on first use, so a tool that never asks dies by the signal as usual.
    /// </summary>
    public override CancellationToken Cancellation => _cancellation.Value;

    /// <summary>
    /// Called by a tool that reads, computes, answers and ends: nothing it allocates is worth collecting while there is memory. A tool that
    /// goes on, and tests, which share their process, leave it alone.
    /// </summary>
    public Action DeferCollections { get; private init; } = static () => { };

    /// <summary>Passes a report to the caller. A person reads it on standard error, after its severity.</summary>
    public override void Emit(Report report)
    {
        var prefix = report.Severity switch
        {
            ReportSeverity.Error => "Error: ",
            ReportSeverity.Warning => "Warning: ",
            _ => "",
        };
        var text = InvokedName == "pcs" ? PcsPhrases.TextOf(report.Message) + report.OverrideHint : report.Text;
        Emit(report, prefix + text, Error);
    }

    /// <summary>Passes a report to the caller. A person reads <paramref name="line"/>, the tool's own wording.</summary>
    public void Emit(Report report, string line, TextWriter stream)
    {
        if (ReportSink is null) stream.WriteLine(line);
        else ReportSink.Add(report);
    }

    /// <summary>The same context under another tool's name (a tool that calls another one).</summary>
    public ToolContext WithName(string invokedName, TextWriter? output = null) =>
        new(invokedName, output ?? Out, () => Error, () => In, Environment, () => Terminal, () => Cancellation)
        {
            StandIns = StandIns,
            Clock = Clock,
            ReportSink = ReportSink,
            HidesSecrets = HidesSecrets,
            DeferCollections = DeferCollections,
        };

    /// <summary>The same context with another environment, and with stand-ins before its own.</summary>
    public override ToolContext With(Func<string, string?> environment, params object[] standIns) =>
        new(InvokedName, Out, () => Error, () => In, environment, () => Terminal, () => Cancellation)
        {
            StandIns = [.. standIns, .. StandIns],
            Clock = Clock,
            ReportSink = ReportSink,
            HidesSecrets = HidesSecrets,
            DeferCollections = DeferCollections,
        };

    /// <inheritdoc/>
    public override ToolContext WithoutCancellation() =>
        new(InvokedName, Out, () => Error, () => In, Environment, () => Terminal, cancellation: null)
        {
            StandIns = StandIns,
            Clock = Clock,
            ReportSink = ReportSink,
            HidesSecrets = HidesSecrets,
        };

    /// <summary>The same context, whose reports are collected instead of printed.</summary>
    public ToolContext ReportingTo(ICollection<Report> sink) =>
        new(InvokedName, Out, () => Error, () => In, Environment, () => Terminal, () => Cancellation)
        {
            StandIns = StandIns,
            Clock = Clock,
            ReportSink = sink,
            HidesSecrets = HidesSecrets,
        };

    /// <summary>The same context for a tool that goes on after those it calls: their garbage is collected.</summary>
    public ToolContext Lasting() =>
        new(InvokedName, Out, () => Error, () => In, Environment, () => Terminal, () => Cancellation)
        {
            StandIns = StandIns,
            Clock = Clock,
            ReportSink = ReportSink,
            HidesSecrets = HidesSecrets,
        };

    /// <summary>The context of this process.</summary>
    public static ToolContext OfProcess(string invokedName)
    {
        var encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        var output = new StreamWriter(new StandardOutputStream(), encoding, bufferSize: 16 * 1024) { AutoFlush = true };
        return new ToolContext(
            invokedName,
            output,
            () => new StreamWriter(StandardError.Open(), encoding, bufferSize: 1024) { AutoFlush = true },
            () => new StreamReader(Console.OpenStandardInput(), encoding),
            System.Environment.GetEnvironmentVariable,
            static () => TerminalFacts.OfProcess(System.Environment.GetEnvironmentVariable),
            SignalledToken)
        {
            DeferCollections = GarbageCollection.Defer,
            HidesSecrets = System.Environment.GetEnvironmentVariable(HostProgram.HideSecretsVariable) is not null,
        };
    }

    private static CancellationToken SignalledToken()
    {
        // Lives as long as the process: the registrations are its signal handlers.
        var source = new CancellationTokenSource();
        Handle(PosixSignal.SIGINT);
        Handle(PosixSignal.SIGTERM);
        return source.Token;

        void Handle(PosixSignal signal) => s_signals.Add(PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            source.Cancel();
        }));
    }

    // Keeps the registrations reachable; a collected registration would drop its handler.
    private static readonly List<PosixSignalRegistration> s_signals = [];
}
