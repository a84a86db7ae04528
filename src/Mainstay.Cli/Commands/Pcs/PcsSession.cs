using System.Xml.Linq;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Listings;
using Mainstay.Hosts;
using Mainstay.Scheduler;

using CibDocument = Mainstay.Cib.CibDocument;
using IneffectiveSettings = Mainstay.Cib.IneffectiveSettings;
using UnsupportedResource = Mainstay.Cib.UnsupportedResource;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>What one command of the pcs grammar works with: its options, the CIB, the agents, and the streams.</summary>
internal sealed class PcsSession : IDisposable
{
    private readonly Lazy<CibSource> _store;
    private XDocument? _original;
    private XDocument? _cib;
    private IdPool? _ids;
    private IAgentCatalog? _agents;
    private Peers? _peers;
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

    /// <summary>The other commands.</summary>
    public required Toolbox Toolbox { get; init; }

    /// <summary>Whether the command changes the CIB, so that a missing file of <c>-f</c> is one to be made.</summary>
    public bool MayCreateFile { get; init; }

    /// <summary>
    /// Whether the program was called as <c>pcs</c>. It then refuses what pcs refuses; as <c>mainstay</c> it keeps taking the forms and
    /// printing the JSON members of its first release.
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
                if (isNew) Warn($"'{Options.CibFile}' does not exist: beginning with an empty configuration");
                _original = isNew ? new XDocument(CibDocument.CreateEmpty().Xml) : Store.Read();
                _cib = new XDocument(_original);
            }

            return _cib;
        }
    }

    /// <summary>The command has got as far as writing its first change, and no further: it may be begun anew.</summary>
    public bool IsAtFirstChange { get; private set; }

    /// <summary>Whether the user has been told that the command takes a means of fencing away.</summary>
    public bool HasReportedFencingLoss { get; set; }

    /// <summary>The ids in use.</summary>
    public IdPool Ids => _ids ??= new IdPool(Cib);

    /// <summary>The resource and fence agents of this host.</summary>
    public IAgentCatalog Agents => _agents ??= InstalledAgents.Open(Context);

    /// <summary>This host and the others.</summary>
    public Peers Peers => LazyInitializer.EnsureInitialized(ref _peers, () => new Peers(this));

    /// <summary>The files of this host.</summary>
    public HostPaths Paths => field ??= HostPaths.Of(Context.Environment);

    /// <summary>Gives up the claims on hosts.</summary>
    public void Dispose() => _peers?.Dispose();

    /// <summary>Writes the changed CIB, and waits for the cluster to settle where <c>--wait</c> asks for it.</summary>
    public void Push()
    {
        if (Options.Has("wait") && !IsLive)
        {
            throw new CommandFailure("Cannot use '-f' together with '--wait'");
        }

        if (CibXml.FindUnprintable(Cib.Root) is { } problem)
        {
            throw new CommandFailure(problem);
        }

        // As with pcs, a rule has to be right; other values may be anything.
        var ineffective = IneffectiveSettings.Added(_original!.Root, Cib.Root);
        List<string> dates = [.. ineffective.Where(one => one.Element == "date_expression").Select(one => $"{one.Message}: {one.Advice}")];
        if (dates.Count > 0) throw new CommandFailure(dates);
        foreach (var setting in ineffective) Warn(setting.ToString());
        if (SchemaFit.Apply(_original, Cib)) Info($"CIB has been upgraded to the schema {Cib.Root!.Text("validate-with")}.");
        if (!IsLive && SchemaFit.NewErrors(_original, Cib) is { Count: > 0 } invalid)
        {
            throw new CommandFailure([.. invalid.Select(error => "Unable to update cib: " + error)]);
        }

        // A file goes through states that the cluster never sees.
        if (Store.KnowsNodes) FencingGuard.CheckChange(this, _original, Cib);
        if (Options.Has("dry-run"))
        {
            Out.Write(CibDifference.Describe(_original!, Cib));
            return;
        }

        // A running cluster refuses them itself.
        foreach (var unsupported in IsLive
            ? [] : UnsupportedResource.Added(CibTree.FindSection(_original!, "resources"), CibTree.FindSection(Cib, "resources")))
        {
            Warn(unsupported.Message);
        }

        IsAtFirstChange = _changes++ == 0;
        Store.Write(_original!, Cib);
        IsAtFirstChange = false;
        _original = null;
        _cib = null;
        _ids = null;
        if (Options.Has("wait"))
        {
            ClusterWait.UntilIdle(this, Options["wait"]);
        }
    }

    /// <summary>For a command that acts on the running cluster: who works on a copy does not expect that to be touched.</summary>
    public void RequireLive()
    {
        RefuseFileOption();
        if (Store.FilePath is { } file)
        {
            throw new CommandFailure(
                $"this command acts on the running cluster, but you are working on '{file}': unset CIB_shadow and CIB_file first");
        }
    }

    /// <summary>Refuses <c>-f</c>.</summary>
    public void RefuseFileOption()
    {
        if (Options.CibFile is not null)
        {
            throw new CommandFailure("Specified option '-f' is not supported in this command");
        }
    }

    /// <summary>Passes a warning or information to the caller.</summary>
    public void Emit(Report report) => Context.Emit(report);

    /// <summary>A warning about syntax that will go.</summary>
    public void Deprecated(Message message) =>
        Context.Emit(new Report(ReportSeverity.Warning, message), "Deprecation Warning: " + message.Text, Context.Error);

    /// <summary>An error that <c>--force</c> turns into a warning.</summary>
    public void Overridable(Report error)
    {
        if (!Options.Force) throw new CommandFailure(error.AsForceable());
        Emit(error.AsWarning());
    }

    /// <summary>An error for <c>pcs</c>, a warning for <c>mainstay</c> (<see cref="IsPcs"/>).</summary>
    public void RefuseAsPcs(Report error, int exitCode = 1)
    {
        if (IsPcs) throw new CommandFailure(error, exitCode);
        Emit(error.AsWarning());
    }

    /// <summary>Progress and other information: standard error, so that output can be piped.</summary>
    public void Info(string message) => Context.Error.WriteLine(message);

    /// <summary>A warning.</summary>
    public void Warn(string message) => Context.Error.WriteLine("Warning: " + message);

    /// <summary>A warning about syntax that will go.</summary>
    public void Deprecated(string message) => Context.Error.WriteLine("Deprecation Warning: " + message);

    /// <summary>A problem that <c>--force</c> turns into a warning.</summary>
    public void Overridable(string message)
    {
        if (!Options.Force)
        {
            throw new CommandFailure(message + ", use --force to override");
        }

        Warn(message);
    }

    /// <summary>An error for <c>pcs</c>, a warning for <c>mainstay</c> (<see cref="IsPcs"/>).</summary>
    public void RefuseAsPcs(string message, int exitCode = 1)
    {
        if (IsPcs) throw new CommandFailure(message, exitCode);
        Warn(message);
    }

    /// <summary>Prints lines.</summary>
    /// <returns>The exit code.</returns>
    public int Print(IEnumerable<string> lines)
    {
        Out.Write(string.Concat(lines.Select(line => line + "\n")));
        return 0;
    }

    /// <summary>Refuses <c>--full</c> beside a format that has everything anyway.</summary>
    public void CheckFullAgainstFormat()
    {
        if (Options.Has("full") && OutputFormat != "text")
        {
            RefuseAsPcs($"option '--full' is not compatible with '{OutputFormat}' output format.");
        }
    }

    /// <summary>A resource by id.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public XElement Resource(string id) => CibTree.FindResource(Cib, id)
        ?? throw new CommandFailure(
            $"bundle / clone / group / resource '{id}' does not exist"
            + Suggestion.For(id, CibTree.Resources(Cib).Select(r => r.Id())));

    /// <summary>Where anything in a resource is active: nodes by name, and whether it is promoted there.</summary>
    public IReadOnlyList<(string Node, bool IsPromoted)> ActiveNodes(XElement resource)
    {
        var state = ClusterSnapshot.Read(Cib, Context.Now.ToUnixTimeSeconds()).State;
        return ResourceStatus.Locations(ResourceStatus.Find(state, resource.Id()));
    }

    /// <summary>A node by name.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public XElement Node(string name) => CibTree.Nodes(Cib).FirstOrDefault(n => n.Text("uname") == name)
        ?? throw new CommandFailure(
            $"Node '{name}' does not appear to exist in configuration"
            + Suggestion.ForNode(name, CibTree.Nodes(Cib).Select(n => n.Text("uname") ?? "")));

    /// <summary>
    /// Whether listings are shown as tables: for a person at a terminal who did not ask for a format (spec/cli-pcs.md section 4).
    /// </summary>
    public bool ShowsTables => ListingWriter.IsWanted(Context) && !Options.Has("output-format");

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
        var format => throw new CommandFailure(
            $"Unknown value '{format}' for '--output-format' option. Supported values are: 'json', 'text'"),
    };

    /// <summary>The output format asked for: text, json or cmd.</summary>
    public string OutputFormat
    {
        get
        {
            var format = Options["output-format"] ?? "text";
            return format is "text" or "json" or "cmd"
                ? format
                : throw new CommandFailure(
                    $"Unknown value '{format}' for '--output-format' option. Supported values are: 'cmd', 'json', 'text'");
        }
    }
}
