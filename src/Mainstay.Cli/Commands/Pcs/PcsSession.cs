using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Cli.Text.Listings;
using Mainstay.Hosts;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>What one command of the pcs grammar works with: its options, the CIB, the agents, and the streams.</summary>
internal sealed class PcsSession : ICibDraft, IDisposable
{
    private readonly Lazy<CibSource> _store;
    private readonly HashSet<Report> _warnings = [];
    private readonly List<Report> _missedPurposes = [];
    private XDocument? _original;
    private XDocument? _cib;
    private IdPool? _ids;
    private IAgentCatalog? _agents;
    private HostSession? _hosts;
    private int _changes;

    /// <summary>A session over the CIB that the options or the environment name.</summary>
    public PcsSession(ToolContext context, PcsOptions options)
    {
        Context = context;
        Options = options;
        _store = new Lazy<CibSource>(() => CibSource.Of(context, options.CibFile));
    }

    /// <summary>Streams and environment.</summary>
    public ToolContext Context { get; }

    /// <summary>The options of the command line.</summary>
    public PcsOptions Options { get; }

    /// <summary>Standard output.</summary>
    public TextWriter Out => Context.Out;

    /// <summary>Where the CIB comes from.</summary>
    public CibSource Store => _store.Value;

    /// <summary>Whether the command changes the CIB, so that a missing file of <c>-f</c> is one to be made.</summary>
    public bool MayCreateFile { get; init; }

    /// <summary>
    /// Whether the program was called as <c>pcs</c>. It then prints what pcs prints. As <c>mainstay</c> it keeps the
    /// listings and the JSON members of its first release.
    /// </summary>
    public bool IsPcs => Context.InvokedName == "pcs";

    /// <summary>Whether the command works on the running cluster.</summary>
    public bool IsLive => Store.IsLive;

    /// <summary>The CIB, read on first use; commands change it in place and call <see cref="Push"/>.</summary>
    public XDocument Cib
    {
        get
        {
            if (_cib is null)
            {
                var isNew = MayCreateFile && Options.CibFile is { } file and not InputFile.StandardInput && !Path.Exists(file);
                if (isNew)
                {
                    Emit(Report.Warning(
                        "cib-file-created",
                        $"'{Options.CibFile:file}' does not exist: beginning with an empty configuration"));
                }

                _original = isNew ? new XDocument(CibDocument.CreateEmpty().Xml) : Store.Read();
                _cib = new XDocument(_original);
            }

            return _cib;
        }
    }

    /// <summary>The result of a check of readiness. A further try reuses it, or the slow check would let it be overtaken again.</summary>
    public LiveFacts? Readiness { get; set; }

    /// <summary>The command has got as far as writing its first change, and no further: it may be begun anew.</summary>
    public bool IsAtFirstChange { get; private set; }

    /// <summary>Whether the user has been told that the command takes a means of fencing away.</summary>
    public bool HasReportedFencingLoss { get; set; }

    /// <summary>Whether the user has been told that the command leaves data on a volume behind.</summary>
    public bool HasReportedStrandedData { get; set; }

    /// <summary>What the command has parsed its words into, if it has a <see cref="RequestHandler"/>.</summary>
    public StepRequest? Request { get; set; }

    /// <summary>Whether the command only runs its checks, and ends where it would ask for confirmation.</summary>
    public bool EndsAtQuestion { get; set; }

    /// <summary>The ids in use.</summary>
    public IdPool Ids => _ids ??= new IdPool(Cib);

    /// <summary>The resource and fence agents of this host.</summary>
    public IAgentCatalog Agents => _agents ??= InstalledAgents.Open(Context);

    /// <summary>What the checks know of this host.</summary>
    public HostFacts Host => field ??= new HostFacts(Agents)
    {
        TrustsPaths = true,
        Clock = Context.Clock,
        RingOwnerOf = address => RingOwners.Find(Context, address),
    };

    /// <summary>This host and the others.</summary>
    public Peers Peers => Hosts.Peers;

    /// <summary>The same command as an operation on hosts.</summary>
    public HostSession Hosts =>
        LazyInitializer.EnsureInitialized(ref _hosts, () => new HostSession(Context, PcsHostOptions.Of(Options)));

    /// <inheritdoc/>
    public bool IsForced => Options.Force;

    /// <summary>The files of this host.</summary>
    public HostPaths Paths => field ??= HostPaths.Of(Context.Environment);

    /// <summary>Gives up the claims on hosts.</summary>
    public void Dispose() => _hosts?.Dispose();

    /// <summary>Checks the changed CIB and writes it. With <c>--wait</c> it waits for the cluster to settle.</summary>
    /// <param name="policy">What is done about findings. The default is <see cref="PcsPolicy.Commands"/>.</param>
    public void Push(CheckPolicy? policy = null)
    {
        Write(policy);
        if (_missedPurposes.Count > 0) throw new CommandFailure([.. _missedPurposes]);
        if (!Options.Has("dry-run")) WaitIfAsked();
    }

    /// <summary>With <c>--wait</c>, waits for the cluster to settle.</summary>
    public void WaitIfAsked()
    {
        if (Options.Has("wait")) ClusterWait.UntilIdle(this, Options["wait"]);
    }

    /// <summary>Refuses the changed CIB if its write would be refused. A command calls this before it changes a host.</summary>
    public void Rehearse()
    {
        CheckDraft(PcsPolicy.Commands);
        IsAtFirstChange = _changes == 0;
        if (Store is CibLiveSource live) live.Try(_original!, Cib);
        IsAtFirstChange = false;
    }

    /// <summary>
    /// Writes an edit that has been made. If another writer was quicker, only the edit is repeated. A command that works
    /// on hosts needs this, because on a busy cluster it would be overtaken each time that it began again.
    /// </summary>
    public void WriteOrRepeat(Action edit) => CibSource.RetryOvertaken(
        attempt =>
        {
            if (attempt > 1)
            {
                Discard();
                edit();
            }

            Write();
            return attempt;
        },
        clock: Context.Clock);

    /// <summary>Whether a failed command may have stored a change. A write that got no answer may be stored.</summary>
    public bool MayHaveWritten(CommandFailure failure)
    {
        var isRefusal = failure.ExitCode is CibSource.OvertakenExitCode or (int)Mainstay.Cib.CibCode.Permission;
        return _changes > 0 && !(IsAtFirstChange && isRefusal);
    }

    /// <summary>Drops the changes that have not been written.</summary>
    public void Discard()
    {
        _original = null;
        _cib = null;
        _ids = null;
    }

    /// <summary>Checks the changed CIB and writes it, and does not wait.</summary>
    /// <param name="policy">What is done about findings. The default is <see cref="PcsPolicy.Commands"/>.</param>
    public void Write(CheckPolicy? policy = null)
    {
        if (Options.Has("wait") && !IsLive)
        {
            throw CommandFailure.Of("wait-needs-cluster", "Cannot use '-f' together with '--wait'");
        }

        if (CibXml.CheckPrintable(Cib.Root) is { } unprintable) throw new CommandFailure(unprintable);
        CheckDraft(policy ?? PcsPolicy.Commands);
        if (SchemaFit.Apply(_original!, Cib))
        {
            var schema = Cib.Root!.Text("validate-with");
            Emit(Report.Info("schema-raised", $"CIB has been upgraded to the schema {schema:schema}."));
        }

        if (!IsLive && SchemaFit.CheckChange(_original!, Cib) is { Count: > 0 } invalid)
        {
            throw new CommandFailure(invalid.ConvertAll(error =>
                error with { Message = error.Message with { Text = "Unable to update cib: " + error.Text } }));
        }

        // A file goes through states that the cluster never sees.
        if (Store.KnowsNodes) FencingGuard.CheckChange(this, _original!, Cib);
        VolumeGuard.CheckChange(this, _original!, Cib);
        if (Options.Has("dry-run"))
        {
            Out.Write(CibDifference.Describe(_original!, Cib));
            return;
        }

        IsAtFirstChange = _changes++ == 0;
        Store.Write(_original!, Cib);
        IsAtFirstChange = false;
        Discard();
    }

    /// <summary>Runs the checks on what the command has changed so far.</summary>
    /// <exception cref="CommandFailure">The policy refuses the change.</exception>
    public void CheckDraft(CheckPolicy policy)
    {
        var draft = Cib;

        // The constraint commands refuse an unknown node only on a running cluster. A file may just be incomplete.
        if (!Store.KnowsNodes && CibTree.Nodes(draft).Any())
        {
            policy = policy.With(Treatment.Warning, "constraint-node-unknown");
        }

        // One node or resource that a rule holds back must not keep the command from freeing the others.
        var findings = ConfigurationChecks.Check(_original, draft, Host, Options.Force ? policy.Forced() : policy)
            .ToLookup(WishChecks.IsFailure);
        _missedPurposes.Clear();
        _missedPurposes.AddRange(findings[true].Select(finding => finding with { Severity = ReportSeverity.Error }));
        Conclude(findings[false]);
    }

    /// <summary>Treats findings about words that never reach the draft as those of the draft are treated.</summary>
    /// <exception cref="CommandFailure">The policy refuses one of them.</exception>
    public void Judge(params IEnumerable<Report> findings) =>
        Conclude((Options.Force ? PcsPolicy.Commands.Forced() : PcsPolicy.Commands).Judge(findings));

    /// <summary>For a command that acts on the running cluster: who works on a copy does not expect that to be touched.</summary>
    public void RequireLive()
    {
        RefuseFileOption();
        if (Store.FilePath is { } file)
        {
            throw CommandFailure.Of(
                "command-needs-cluster",
                $"this command acts on the running cluster, but you are working on '{file:file}': unset "
                + $"CIB_shadow and CIB_file first");
        }
    }

    /// <summary>Refuses <c>-f</c>.</summary>
    public void RefuseFileOption()
    {
        if (Options.CibFile is not null)
        {
            throw CommandFailure.Of(
                "file-option-unsupported", "Specified option '-f' is not supported in this command");
        }
    }

    /// <summary>Passes a warning or information to the caller.</summary>
    public void Emit(Report report) => Context.Emit(report);

    /// <summary>A warning about syntax that will go.</summary>
    public void Deprecated(Message message) =>
        Context.Emit(new Report(ReportSeverity.Warning, message), "Deprecation Warning: " + message.Text, Context.Error);

    /// <summary>Prints lines.</summary>
    /// <returns>The exit code.</returns>
    public int Print(IEnumerable<string> lines)
    {
        Out.Write(string.Concat(lines.Select(line => line + "\n")));
        return 0;
    }

    /// <summary>Warns of <c>--full</c> beside a format that has everything anyway.</summary>
    public void CheckFullAgainstFormat()
    {
        if (Options.Has("full") && OutputFormat != "text")
        {
            Emit(Report.Warning(
                "full-needs-text", $"option '--full' is not compatible with '{OutputFormat:format}' output format."));
        }
    }

    /// <summary>Where anything in a resource is active: nodes by name, and whether it is promoted there.</summary>
    public IReadOnlyList<(string Node, bool IsPromoted)> ActiveNodes(XElement resource)
    {
        var state = ClusterSnapshot.Read(Cib, Context.Now.ToUnixTimeSeconds()).State;
        return ResourceStatus.Locations(ResourceStatus.Find(state, resource.Id()));
    }

    /// <summary>A node by name, as <see cref="NodeSection.Find"/> gives it.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public XElement Node(string name) => NodeSection.Find(Cib, name)
        ?? throw CommandFailure.Of(
            "node-not-found",
            $"Node '{name:id}' does not appear to exist in "
            + $"configuration{Suggestion.ForNode(name, NodeSection.Names(Cib)):hint}",
            ReportCategory.NotFound);

    /// <summary>
    /// Whether listings are shown as tables: for a person at a terminal who did not ask for a format (spec/cli-pcs.md section 4).
    /// </summary>
    public bool ShowsTables => ListingWriter.IsWanted(Context) && !Options.Has("output-format");

    /// <summary>Programs read a listing by its released words, so only a terminal gets Mainstay's own.</summary>
    public bool UsesOwnWords => !IsPcs && Context.Terminal.IsInteractive;

    /// <summary>Reports a step of the command's own mechanism. A person at a terminal sees the progress instead.</summary>
    public void EmitDetail(Report report)
    {
        if (!UsesOwnWords) Emit(report);
    }

    /// <summary>Chooses a heading by <see cref="UsesOwnWords"/>.</summary>
    public string Heading(string released, string own) => UsesOwnWords ? own : released;

    /// <summary>Shows listings.</summary>
    /// <returns>The exit code.</returns>
    public int Show(IEnumerable<Listing> listings)
    {
        ListingWriter.Write(Context, listings);
        return 0;
    }

    /// <summary>Whether JSON is asked for, of a command that has text and JSON only.</summary>
    public bool WantsJson => Options["output-format"] switch
    {
        null or "text" => false,
        "json" => true,
        var format => throw UnknownFormat(format, "'json', 'text'"),
    };

    /// <summary>The output format asked for: text, json or cmd.</summary>
    public string OutputFormat
    {
        get
        {
            var format = Options["output-format"] ?? "text";
            return format is "text" or "json" or "cmd"
                ? format
                : throw UnknownFormat(format, "'cmd', 'json', 'text'");
        }
    }

    private static CommandFailure UnknownFormat(string format, string supported) =>
        CommandFailure.Of(
            "output-format-unsupported",
            $"Unknown value '{format:value}' for '--output-format' option. Supported values are: "
            + $"{supported:supported}");

    private void Conclude(IEnumerable<Report> findings)
    {
        var reports = PcsWording.Of(findings).ToLookup(report => report.Severity == ReportSeverity.Error);
        foreach (var warning in reports[false].Where(_warnings.Add)) Emit(warning);
        if (reports[true].Any()) throw new CommandFailure([.. reports[true]]);
    }
}
