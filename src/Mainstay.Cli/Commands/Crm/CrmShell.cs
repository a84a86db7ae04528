using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Hosts;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>What the commands of one run of <c>crm</c> share.</summary>
internal sealed class CrmShell(ToolContext context, GivenOptions options) : IDisposable
{
    private HistoryLevel? _history;
    private Draft? _draft;

    /// <summary>Streams and environment; the environment names the shadow copy in use.</summary>
    public ToolContext Context { get; set; } = context;

    /// <summary>The options of the command line.</summary>
    public GivenOptions Options => options;

    /// <summary>The user's preferences.</summary>
    public CrmSettings Settings { get; } = new(context);

    /// <summary>Messages.</summary>
    public Reporter Reporter => field ??= new Reporter(Context, Screen);

    /// <summary>Long and coloured output.</summary>
    public Screen Screen => field ??= new Screen(Context, Settings, options["display"]);

    /// <summary>The agents of this host.</summary>
    public KnownAgents Agents => field ??= new(InstalledAgents.Open(Context), address => RingOwners.Find(Context, address));

    /// <summary>The language.</summary>
    public ObjectSyntax Syntax => field ??= new ObjectSyntax(() => Draft.NodeNames, type => Agents.ProviderOf(type));

    /// <summary>What <c>cibstatus</c> pretends.</summary>
    public StatusSimulation Simulation { get; } = new();

    /// <summary>What <c>history</c> looks at.</summary>
    public HistoryLevel History => _history ??= new HistoryLevel(this);

    /// <summary>The files of this host.</summary>
    public HostPaths Paths => HostPaths.Of(Context.Environment);

    /// <summary>Where the CIB is.</summary>
    public CibSource Source => CibSource.Of(Context);

    /// <summary>The configuration, read at first use.</summary>
    public Draft Draft
    {
        get => _draft ??= new Draft(Source.Read());
        set => _draft = value;
    }

    /// <summary>What runs where, as of now.</summary>
    public ClusterState ReadState() => ClusterSnapshot.Read(Source.Read(), Context.Now.ToUnixTimeSeconds()).State;

    /// <summary>Those of some resources that are active; none on a file, whose status may be of any time.</summary>
    public List<string> Active(IEnumerable<string> ids) =>
        Source.IsLive && ReadState() is var state ? [.. ids.Where(id => ResourceStatus.Copies(ResourceStatus.Find(state, id)).Any())] : [];

    /// <summary>Whether there are changes that have not been committed.</summary>
    public bool HasChanges => _draft is { IsChanged: true };

    /// <summary>Whether a command has read the configuration since the last commit.</summary>
    public bool HasDraft => _draft is not null;

    /// <summary>Whether commands come from a file or a pipe.</summary>
    public bool IsScript { get; set; }

    /// <summary>Whether a script has failed so that its changes are committed only if it says so itself.</summary>
    public bool IsSpoilt { get; set; }

    /// <summary>Whether checks are overridden and questions answered with yes.</summary>
    public bool IsForced
    {
        get => field || options.Has("force") || Settings.IsOn("force");
        init;
    }

    /// <summary>Whether a script ends at its first error.</summary>
    public bool IsStrict => options.Has("strict") || Settings.IsOn("strict");

    /// <summary>The command that runs, with its levels: <c>configure.show</c>.</summary>
    public string CommandPath { get; set; } = "";

    /// <summary>Fails without a word of its own.</summary>
    public static void Require(bool hasSucceeded)
    {
        if (!hasSucceeded) throw new ReportedFailure();
    }

    /// <inheritdoc/>
    public void Dispose() => _history?.Dispose();

    /// <summary>Forgets the draft; the next use reads the configuration again.</summary>
    public void DropDraft() => _draft = null;

    /// <summary>Fails on a file or a shadow copy.</summary>
    public void RequireLive()
    {
        if (Source.IsLive) return;
        throw CommandFailure.Of(
            "crm-needs-live-cluster",
            "this acts on the running cluster, and you are working on a file or a shadow copy");
    }

    /// <summary>Says why an answer is empty. It is no error, because crmsh ends with status 0 there.</summary>
    public void WarnOfNoMatch(string name, IEnumerable<string> known) => Reporter.Remark(UnmatchedName.Warning(name, known));

    /// <summary>A question that <c>--force</c> answers with yes.</summary>
    public bool Confirm(Message question)
    {
        if (IsForced) Reporter.Info(Report.Info("crm-answered-yes", $"{question:question} [YES]"));
        return IsForced || Ask(question.Text);
    }

    /// <summary>A question to the person at the terminal; where there is none, the answer is no.</summary>
    public bool Ask(string question)
    {
        while (Context.IsTyped && !options.Has("no"))
        {
            Context.Out.Write($"{question.TrimEnd('?')} (y/n)? ");
            switch (InputFile.ReadLine(Context)?.Trim().ToLowerInvariant())
            {
                case "y" or "yes": return true;
                case "n" or "no" or null: return false;
            }
        }

        return false;
    }

    /// <summary>Goes on where a question is answered with yes.</summary>
    public void Insist(Message question)
    {
        if (!Confirm(question))
        {
            throw new CommandFailure(
                Report.Error(
                    "crm-not-confirmed",
                    $"not confirmed: {question:question} 'crm --force ...' answers yes").WithForceNamed());
        }
    }

    /// <summary>Waits for the cluster after a change, where that is wished.</summary>
    public void AwaitCluster()
    {
        if ((options.Has("wait") || Settings.IsOn("wait")) && Source.IsLive) Require(CrmOperations.TryWait(this));
    }

    /// <summary>The characters of a text file that the user has named.</summary>
    public string ReadText(string file) =>
        InputFile.Decode(Context, ReadFile(file, InputFile.TextSizeMax), InputFile.Title(file));

    /// <summary>The content of a file that the user has named.</summary>
    public byte[] ReadFile(string file, int sizeMax = InputFile.FileSizeMax)
    {
        try
        {
            return InputFile.Read(Context, file, sizeMax);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Of(
                "file-unreadable", $"could not open {file:file}: {InputFile.Reason(file, error):reason}");
        }
    }
}
