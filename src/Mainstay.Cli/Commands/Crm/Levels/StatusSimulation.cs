using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Predictions;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>
/// <c>cibstatus</c> and <c>ptest</c> pretend events and show what the cluster would do. Nothing reaches the cluster.
/// </summary>
internal sealed class StatusSimulation
{
    // The position of a name is its OCF exit status.
    private static readonly string[] s_resultNames =
    [
        "success", "generic", "args", "unimplemented", "perm", "installed", "configured", "not_running", "master",
        "failed_master",
    ];

    private readonly List<string> _eventLines = [];
    private SimulationScenario _scenario = new();
    private string _origin = "live";
    private XElement? _loadedStatus;

    /// <summary>The level.</summary>
    public static CrmCommand Entry =>
        CrmCommand.Level("cibstatus", "Simulate events, and see what the cluster would do", Commands);

    /// <summary>Shows what the cluster would do with the draft after the events.</summary>
    public static void Predict(CrmShell shell, string[] args)
    {
        // crmsh has words for graphs and verbosity, such as "vvv". They are accepted and have no effect.
        var words = args.Where(word => word is not ("nograph" or "actions") && word.Trim('v').Length > 0).ToList();
        if (words.Find(word => word is not ("scores" or "utilization")) is { } unknown)
        {
            var hint = Suggestion.For(unknown, ["scores", "utilization", "actions"]);
            throw new UsageMistake(
                Message.Of("crm-simulation-word-unknown", $"Unknown argument {unknown:word}{hint:hint}"));
        }

        var request = new PredictionRequest
        {
            Scenario = shell.Simulation._scenario,
            Executes = true,
            RecordsScores = words.Contains("scores"),
            RecordsUtilization = words.Contains("utilization"),
        };
        shell.Screen.Page(PredictionOutput.Text(Simulate(shell, request)));
    }

    private static CrmCommand[] Commands() =>
    [
        new("node", "NODE online|offline|unclean",
            "Set the state of a node in the simulation"
            + "\nAn unclean node is lost and not yet fenced. 'run' shows what the cluster would do.",
            CrmEffect.ChangesSession, Example: "node node1 unclean", PretendNode, 2, 2),
        new("op", "OPERATION RESOURCE CODE [NODE]",
            "Set the result of an operation in the simulation"
            + "\nOPERATION is an action with its interval, such as monitor:10s. CODE is the agent's result, such as "
            + "not_running.",
            CrmEffect.ChangesSession, Example: "op monitor:10s server not_running node1", PretendOperation, 3, 5),
        new("quorum", "true|false", "Set whether the cluster has quorum in the simulation",
            CrmEffect.ChangesSession, Example: "quorum false", PretendQuorum, 1, 1),
        new("ticket", "TICKET grant|revoke|activate|standby", "Set the state of a ticket in the simulation",
            CrmEffect.ChangesSession, Example: "ticket site-a grant", PretendTicket, 2, 2),
        new("load", "FILE|shadow:SHADOW|live",
            "Load the status for the simulation from a file, a shadow copy or the cluster",
            CrmEffect.ChangesSession, Example: "load saved.xml", Load, 1, 1),
        new("origin", "", "Print the source of the simulation's status",
            CrmEffect.Reads, Example: "origin", (shell, _) => shell.Context.Out.WriteLine(shell.Simulation._origin), 0,
            0),
        new("show", "[changed]",
            "Print the simulation's status"
            + "\nWith 'changed', the command prints only the events that you have added.",
            CrmEffect.Reads, Example: "show changed", Show, 0, 1),
        new("save", "FILE|shadow:SHADOW", "Write the configuration and the simulation's status to a CIB file",
            CrmEffect.Reads, Example: "save pretended.xml",
            Save, 1, 1),
        new("run", "[scores] [utilization]",
            "Show what the cluster would do after the simulated events"
            + "\n'scores' adds the placement scores, and 'utilization' adds the capacities of the nodes.",
            CrmEffect.Reads, Example: "run scores", Predict),
        new("simulate", "[scores] [utilization]", "Run the simulation; this is another name of 'run'",
            CrmEffect.Reads, Example: "simulate utilization", Predict),
    ];

    private static PredictedTransition Simulate(CrmShell shell, PredictionRequest request)
    {
        var cib = new XDocument(shell.Draft.Cib);
        if (shell.Simulation._loadedStatus is { } status)
        {
            cib.Root!.Element("status")?.ReplaceWith(new XElement(status));
        }

        return PredictionOutput.TryPredict(shell.Context, cib, request) ?? throw new ReportedFailure();
    }

    private static XDocument CibAfterEvents(CrmShell shell)
    {
        var prediction = Simulate(shell, new PredictionRequest { Scenario = shell.Simulation._scenario });
        return CibXml.Parse(prediction.Result.Input.ToXml(), "the simulation");
    }

    private static void Save(CrmShell shell, string[] args)
    {
        var pretended = CibAfterEvents(shell);
        if (args[0].Split(':', 2) is not ["shadow", var name])
        {
            DurableFile.WriteUserFile(args[0], CibXml.Print(pretended));
            return;
        }

        var shadow = CibSource.Of(ShadowCopies.Using(shell.Context, CibLevel.ExistingName(shell, name)));
        var changed = shadow.Read();
        changed.Root!.Element("status")?.Remove();
        changed.Root.Add(pretended.Root!.Element("status"));
        shadow.Write(shadow.Read(), changed);
    }

    private static void Show(CrmShell shell, string[] args)
    {
        var text = args is ["changed"]
            ? string.Concat(shell.Simulation._eventLines.Select(line => line + "\n"))
            : CibXml.Print(CibAfterEvents(shell).Root!.Element("status")!);
        shell.Screen.Page(text);
    }

    /// <summary>Keeps a scenario with one more event, unless the simulator refuses it.</summary>
    private static void Pretend(CrmShell shell, SimulationScenario scenario, string eventLine)
    {
        Simulate(shell, new PredictionRequest { Scenario = scenario });
        shell.Simulation._scenario = scenario;
        shell.Simulation._eventLines.Add(eventLine);
    }

    private static void PretendNode(CrmShell shell, string[] args)
    {
        var node = args[0];
        var (change, label) = args[1] switch
        {
            "online" => (NodeEvent.Up, "node-up"),
            "offline" => (NodeEvent.Down, "node-down"),
            "unclean" => (NodeEvent.Fail, "node-fail"),
            _ => throw UnknownState(args[1]),
        };
        if (shell.Draft.FindNode(node) is null)
        {
            var hint = Suggestion.ForNode(node, shell.Draft.NodeNames);
            throw CommandFailure.Of("crm-node-unknown", $"Node \"{node:node}\" is not a cluster node{hint:hint}");
        }

        // Events are applied kind by kind, as crm_simulate applies them.
        var scenario = shell.Simulation._scenario;
        var events = scenario.Nodes.Append(new ScenarioNode(change, node)).OrderBy(entry => entry.Event);
        Pretend(shell, scenario with { Nodes = [.. events] }, $"{label}={node}");
    }

    private static void PretendTicket(CrmShell shell, string[] args)
    {
        var ticket = args[0];
        var change = args[1] switch
        {
            "grant" => TicketEvent.Grant,
            "revoke" => TicketEvent.Revoke,
            "standby" => TicketEvent.Standby,
            "activate" => TicketEvent.Activate,
            _ => throw RefuseTicketState(shell, args[1]),
        };
        var scenario = shell.Simulation._scenario;
        var events = scenario.Tickets.Append(new ScenarioTicket(change, ticket)).OrderBy(entry => entry.Event);
        Pretend(shell, scenario with { Tickets = [.. events] }, $"ticket-{args[1]}={ticket}");
    }

    /// <summary>Prints the refusal in the wording of crm_simulate, which has an option for each state.</summary>
    private static ReportedFailure RefuseTicketState(CrmShell shell, string word)
    {
        var mistake = Report.Error("command-option-unknown", $"Unknown option {"--ticket-" + word:option}");
        ToolOutput.Run(shell.Context, "crm_simulate", (_, output) => output.Usage(mistake));
        return new ReportedFailure();
    }

    private static UsageMistake UnknownState(string word) =>
        new(Message.Of("crm-state-unknown", $"Unknown state {word:word}"));

    private static void PretendQuorum(CrmShell shell, string[] args) =>
        Pretend(shell, shell.Simulation._scenario with { Quorum = args[0] }, $"quorum={args[0]}");

    private static void PretendOperation(CrmShell shell, string[] args)
    {
        // crmsh's manual has the node both before and after the result.
        var named = args.Skip(2).LastOrDefault(word => NodeSection.Find(shell.Draft.Cib, word) is not null);
        var outcome = args.Skip(2).Where(word => word != named).DefaultIfEmpty(args[2]).ToList();
        var result = ParseResult(outcome[0]);
        if (outcome.Skip(1).FirstOrDefault(word => !IsStatusOf(result, word)) is { } surplus)
        {
            throw new UsageMistake(Message.Of("crm-argument-unexpected", $"Unexpected argument {surplus:argument}"));
        }

        var id = args[1];
        var resource = shell.Draft.Resource(id);
        var nameAndInterval = args[0].Split(':', 2);
        var name = nameAndInterval[0];
        var interval = nameAndInterval.ElementAtOrDefault(1)
            ?? Configure.EditCommands.Operations(resource, name).FirstOrDefault()?.Text("interval");
        var node = named ?? ActiveNode(shell, id);
        var task = name == "probe" ? "monitor" : name;
        var operation = new OperationSpec(id, task, Cib.Interval.Parse(interval), node, result);
        var scenario = shell.Simulation._scenario;
        Pretend(shell, scenario with { Results = [.. scenario.Results, operation] }, $"op-inject={operation}");
    }

    // The simulator takes only the result, so a status must not say something else.
    private static bool IsStatusOf(int result, string word) => word == "done" || (result != 0 && word is "error" or "timeout");

    private static int ParseResult(string word)
    {
        var isNumber = int.TryParse(word, CultureInfo.InvariantCulture, out var number);
        var result = isNumber ? number : Array.IndexOf(s_resultNames, word);
        if (result is >= 0 and <= byte.MaxValue) return result;
        throw new UsageMistake(Message.Of(
            "crm-result-code-unknown",
            $"Unknown code {word:word}: use a number or {string.Join(", ", s_resultNames):allowed}"));
    }

    private static string ActiveNode(CrmShell shell, string id)
    {
        var copies = ResourceStatus.Copies(ResourceStatus.Find(shell.ReadState(), id));
        if (copies.Select(copy => copy.Node).FirstOrDefault() is { } node) return node;
        throw new UsageMistake(Message.Of("crm-resource-runs-nowhere", $"{id:resource} runs nowhere: name a node"));
    }

    private static void Load(CrmShell shell, string[] args)
    {
        var origin = args[0];
        var cib = origin.Split(':', 2) switch
        {
            ["live"] => CibSource.Of(shell.Context, ignoreShadow: true).Read(),
            ["shadow", var name] => CibSource.Of(ShadowCopies.Using(shell.Context, name)).Read(),
            _ => CibXml.Load(shell.ReadFile(origin), origin),
        };
        var simulation = shell.Simulation;
        simulation._loadedStatus = cib.Root!.DescendantsAndSelf("status").FirstOrDefault()
            ?? throw CommandFailure.Of("crm-file-without-status", $"{origin:file} has no status");
        simulation._origin = origin;
        simulation._scenario = new SimulationScenario();
        simulation._eventLines.Clear();
    }
}
