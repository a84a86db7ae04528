using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Predictions;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Simulate;

/// <summary>What a command line of the simulator asks for (spec/scheduler-output.md section 9).</summary>
internal sealed class SimulateRequest(GivenOptions options)
{
    /// <summary>The options, with the names and letters of Pacemaker's simulator.</summary>
    public static IReadOnlyList<Option> Known { get; } =
    [
        new('R', "run", null, "Show what the cluster would do"),
        new('S', "simulate", null, "Also carry that out on a copy, and show the result"),
        new('X', "in-place", null, "Like --simulate, and store the result in the input file"),
        new('A', "show-attrs", null, "Show node attributes"),
        new('c', "show-failcounts", null, "Show fail counts and failed operations"),
        new('s', "show-scores", null, "Show placement scores"),
        new('U', "show-utilization", null, "Show capacities of nodes and what resources take of them"),
        new('P', "profile", "DIR", "Plan for every XML file of this folder and show how long each takes"),
        new('N', "repeat", "N", "With --profile, plan each N times"),
        new('u', "node-up", "NODE", "Bring a node online"),
        new('d', "node-down", "NODE", "Take a node offline"),
        new('f', "node-fail", "NODE", "Simulate the failure of a node"),
        new('i', "op-inject", "OPSPEC", "Record a result: RESOURCE_TASK_INTERVALMS@NODE=RC"),
        new('F', "op-fail", "OPSPEC", "Let an operation of the transition fail: RESOURCE_TASK_INTERVALMS@NODE=RC"),
        new('t', "set-datetime", "DATETIME", "Take this as the present time (ISO 8601)"),
        new('q', "quorum", "BOOLEAN", "Whether the cluster has quorum"),
        new('w', "watchdog", "BOOLEAN", "Whether the nodes have an active watchdog"),
        new('g', "ticket-grant", "TICKET", "Grant a ticket"),
        new('r', "ticket-revoke", "TICKET", "Revoke a ticket"),
        new('b', "ticket-standby", "TICKET", "Put a ticket on standby"),
        new('e', "ticket-activate", "TICKET", "Take a ticket out of standby"),
        new('I', "save-input", "FILE", "Save the CIB that is planned for"),
        new('O', "save-output", "FILE", "Save the CIB after the transition"),
        new('G', "save-graph", "FILE", "Save the transition graph as XML"),
        new('D', "save-dotfile", "FILE", "Save a drawing of all actions for Graphviz"),
        new('a', "all-actions", null, "With --save-dotfile, draw optional actions too"),
        new('\0', "save-svg", "FILE", "Save a diagram of the transition as SVG"),
        new('\0', "save-html", "FILE", "Save a page about the transition: what changes, the picture, every step with its reason"),
        new('\0', "ban", "RESOURCE@NODE", "Try what a ban of the resource from the node would do"),
        new('\0', "set", "SETTING", "Try another value: OPTION=VALUE, resource:ID:NAME=VALUE or node:NAME:ATTRIBUTE=VALUE"),
        new('\0', "fail", "RESOURCE@NODE", "Simulate a failed monitor (also RESOURCE_TASK_INTERVALMS@NODE=RC)"),
        new('L', "live-check", null, "Read the CIB of the running cluster"),
        new('x', "xml-file", "FILE", "Read the CIB from this file ('-': standard input, the default)"),
        new('p', "xml-pipe", null, "Read the CIB from standard input"),
        new('\0', "xml-text", "XML", "Take this text for the CIB"),
        new('j', "pending", null, string.Empty),
        new('\0', "text-fancy", null, string.Empty),
        new('\0', "batch", "LISTFILE", "Process many inputs: lines of name, input, output folder, arguments, separated by tabs"),
    ];

    /// <summary>An option by its long name.</summary>
    public string? this[string name] => options[name];

    /// <summary>Whether an option was given.</summary>
    public bool Has(string name) => options.Has(name);

    /// <summary>Whether only what was asked for is printed.</summary>
    public bool IsQuiet => options.Has("quiet");

    /// <summary>Whether scores or utilization are shown.</summary>
    public bool ShowsPlacement => Has("show-scores") || Has("show-utilization");

    /// <summary>Whether the transition is carried out on a copy.</summary>
    public bool Executes => Has("simulate") || Has("in-place") || Has("op-fail");

    /// <summary>Whether decisions are needed, not only the status.</summary>
    public bool Plans => Executes || ShowsPlacement || Has("run") || Has("save-dotfile") || Has("save-graph")
        || Has("save-svg") || Has("save-html");

    /// <summary>The file that the result replaces, or null. A simulation never replaces the running cluster.</summary>
    public string? InPlaceFile =>
        Has("in-place") && !Has("live-check") ? this["xml-file"] ?? InputFile.StandardInput : null;

    /// <summary>Returns the prediction that the options ask for.</summary>
    /// <param name="failures">Further results of operations, in the form of <c>--op-inject</c>.</param>
    public PredictionRequest ToPrediction(IReadOnlyList<string> failures) => new()
    {
        PlansAsPacemaker = true,
        Scenario = Scenario(failures),
        Date = this["set-datetime"],
        IsLive = Has("live-check"),
        Plans = Plans,
        Executes = Executes,
        RecordsScores = Has("show-scores"),
        RecordsUtilization = Has("show-utilization"),
    };

    /// <summary>Returns the text of a prediction, with the sections that the options ask for.</summary>
    public string Text(PredictedTransition prediction) =>
        PredictionOutput.Text(prediction, Has("show-attrs"), Has("show-failcounts"));

    private SimulationScenario Scenario(IReadOnlyList<string> failures) => new()
    {
        Quorum = this["quorum"],
        Watchdog = this["watchdog"],
        Nodes = [.. Of("node-up", NodeEvent.Up), .. Of("node-down", NodeEvent.Down), .. Of("node-fail", NodeEvent.Fail)],
        Tickets =
        [
            .. Of("ticket-grant", TicketEvent.Grant), .. Of("ticket-revoke", TicketEvent.Revoke),
            .. Of("ticket-standby", TicketEvent.Standby), .. Of("ticket-activate", TicketEvent.Activate),
        ],
        Operations = [.. options.All("op-inject"), .. failures],
        Failures = [.. options.All("op-fail")],
    };

    private IEnumerable<ScenarioNode> Of(string option, NodeEvent what) => options.All(option).Select(name => new ScenarioNode(what, name));

    private IEnumerable<ScenarioTicket> Of(string option, TicketEvent what) =>
        options.All(option).Select(name => new ScenarioTicket(what, name));
}
