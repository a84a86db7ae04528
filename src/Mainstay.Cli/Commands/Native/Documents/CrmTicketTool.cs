using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary><c>crm_ticket</c>: shows and changes the tickets of this site (spec/cli-crm.md section 11).</summary>
internal sealed class CrmTicketTool : NativeTool
{
    private static readonly string[] s_queries = ["details", "raw", "query-xml", "constraints", "get-attr", "info"];
    private static readonly string[] s_changes = ["grant", "revoke", "standby", "activate", "set-attr", "delete-attr", "cleanup"];

    /// <inheritdoc/>
    protected override string Name => "crm_ticket";

    /// <inheritdoc/>
    protected override string Summary => "Show and change the tickets of this site";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('l', "info", null, "Show the tickets"),
        new('L', "details", null, "Show the tickets with all their attributes"),
        new('w', "raw", null, "Show the ids of the tickets"),
        new('q', "query-xml", null, "Show the recorded state as XML"),
        new('c', "constraints", null, "Show the constraints that depend on the ticket"),
        new('g', "grant", null, "Grant the ticket to this site"),
        new('r', "revoke", null, "Revoke the ticket from this site"),
        new('s', "standby", null, "Put the ticket on standby"),
        new('a', "activate", null, "Take the ticket out of standby"),
        new('G', "get-attr", "NAME", "Show one attribute of the ticket"),
        new('S', "set-attr", "NAME", "Set one attribute of the ticket, with --attr-value"),
        new('D', "delete-attr", "NAME", "Remove one attribute of the ticket"),
        new('C', "cleanup", null, "Forget the ticket at this site"),
        new('v', "attr-value", "VALUE", "The value for --set-attr"),
        new('d', "default", "VALUE", "With --get-attr, what to show if there is no such attribute"),
        new('f', "force", null, "Confirm the change although another site may hold the ticket"),
        new('t', "ticket", "ID", "The ticket"),
        new('n', "set-name", "ID", string.Empty),
        new('i', "nvpair", "ID", string.Empty),
    ];

    /// <inheritdoc/>
    protected override int Run(ToolContext context, GivenOptions options, NativeOutput output)
    {
        string? command = Array.Find(s_changes, options.Has) ?? Array.Find(s_queries, options.Has);
        if (command is null)
        {
            return output.Fail(
                NativeExit.Usage,
                Report.Error("native-command-missing", "crm_ticket: Must supply a command"),
                Message.Of("native-ticket-commands", "such as --info or --grant"));
        }

        string? id = options["ticket"];
        var isChange = s_changes.Contains(command, StringComparer.Ordinal);
        var needsTicket = isChange || command == "get-attr";
        if (needsTicket && string.IsNullOrEmpty(id)) return output.Fail(TicketEditor.MissingId());

        if (options.All("set-attr").Skip(options.All("attr-value").Count()).FirstOrDefault() is { } bare)
        {
            return output.Usage(
                Report.Error("native-ticket-value-missing", $"Must supply value with -v for -S {bare:name}"));
        }

        if (isChange) return Change(context, id!, command, options, output);
        if (!TryLoadCib(context, output, out var document, out int code)) return code;

        var tickets = SiteTicket.ReadAll(document);
        return command switch
        {
            "query-xml" => QueryXml(document, id, output),
            "constraints" => Constraints(document, id, output),
            "get-attr" => GetAttribute(tickets, id!, options, output), // demanded above
            _ => Show(tickets, id, command, output),
        };
    }

    private static int Show(
        SortedDictionary<string, SiteTicket> tickets, string? id, string command, NativeOutput output)
    {
        var shown = tickets.Values.Where(ticket => id is null || ticket.Id == id).ToList();
        if (id is not null && shown.Count == 0) return output.Fail(TicketEditor.UnknownTicket(id));

        var list = new XElement("tickets");
        foreach (var ticket in shown)
        {
            output.Line(command switch
            {
                "raw" => ticket.Id,
                "details" => TicketListing.Details(ticket),
                _ => TicketListing.Info(ticket),
            });
            list.Add(TicketListing.Xml(ticket));
        }

        output.Element(list);
        return output.Finish(NativeExit.Ok);
    }

    private static int QueryXml(CibDocument document, string? id, NativeOutput output)
    {
        var recorded = document.Status?.Element("tickets");
        var found = id is null ? recorded : recorded?.Elements("ticket_state").FirstOrDefault(state => state.Id() == id);
        if (found is null)
        {
            return output.Fail(
                NativeExit.NoSuchObject,
                Report.Error(
                    "native-nothing-matches",
                    $"crm_ticket: Could not query ticket XML: {TicketOutput.NoSuchDevice:_}"));
        }

        output.Text("State XML:\n\n" + CibWriter.Print(found));
        output.Element(new XElement(
            "tickets", (id is null ? found.Elements() : [found]).Select(state => new XElement("ticket", state.Attributes()))));
        return output.Finish(NativeExit.Ok);
    }

    private static int Constraints(CibDocument document, string? id, NativeOutput output)
    {
        var found = (document.Section("constraints")?.Elements("rsc_ticket") ?? [])
            .Where(constraint => id is null || constraint.Value("ticket") == id).ToList();
        if (found.Count == 0)
        {
            return output.Fail(
                NativeExit.NoSuchObject,
                Report.Error(
                    "native-nothing-matches",
                    $"crm_ticket: Could not show ticket constraints: {TicketOutput.NoSuchDevice:_}"));
        }

        var shown = found.Count == 1 ? found[0] : new XElement("xpath-query", found);
        output.Text("Constraints XML:\n\n" + CibWriter.Print(shown));
        output.Element(new XElement("tickets",
            found.GroupBy(constraint => constraint.Value("ticket") ?? "", StringComparer.Ordinal).Select(group =>
            new XElement("ticket", new XAttribute("id", group.Key), new XElement("constraints", group)))));
        var resources = found.Attributes("rsc").Select(rsc => new XElement("resource", new XAttribute("id", rsc.Value))).ToList();
        if (resources.Count > 0) output.Element(new XElement("resources", resources));
        return output.Finish(NativeExit.Ok);
    }

    private static int GetAttribute(
        SortedDictionary<string, SiteTicket> tickets, string id, GivenOptions options, NativeOutput output)
    {
        string name = options["get-attr"]!; // the command
        string? value = tickets.GetValueOrDefault(id)?.Attribute(name) ?? options["default"];
        if (value is null)
        {
            return output.Fail(
                NativeExit.NoSuchObject,
                Report.Error(
                    "native-ticket-attribute-absent",
                    $"crm_ticket: Ticket '{id:ticket}' has no attribute '{name:name}'"));
        }

        output.Line(value);
        output.Element(new XElement("tickets", new XElement(
            "ticket",
            new XAttribute("id", id),
            new XElement("attribute", new XAttribute("name", name), new XAttribute("value", value)))));
        return output.Finish(NativeExit.Ok);
    }

    private static int Change(ToolContext context, string id, string command, GivenOptions options, NativeOutput output)
    {
        var isForced = options.Has("force");
        try
        {
            return command == "cleanup"
                ? TicketOutput.CleanUp(context, id, isForced, output)
                : TicketOutput.Change(context, id, [.. Settings(options)], isForced, output);
        }
        catch (CommandFailure failure)
        {
            return output.Fail(failure);
        }
    }

    private static IEnumerable<TicketSetting> Settings(GivenOptions options)
    {
        var values = new Queue<string>(options.All("attr-value"));
        foreach (var (option, argument) in options.Given)
        {
            var setting = option switch
            {
                "grant" => TicketSetting.Grant,
                "revoke" => TicketSetting.Revoke,
                "standby" => TicketSetting.Standby,
                "activate" => TicketSetting.Activate,
                "set-attr" => new TicketSetting(argument, values.Dequeue()),
                "delete-attr" => new TicketSetting(argument, Value: null),
                _ => null,
            };
            if (setting is not null) yield return setting;
        }
    }
}
