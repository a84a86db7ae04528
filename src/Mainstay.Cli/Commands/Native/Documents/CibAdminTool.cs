using System.Xml.Linq;
using System.Xml.XPath;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary><c>cibadmin</c>: queries and edits the CIB directly.</summary>
internal sealed class CibAdminTool : ClusterTool
{
    private static readonly (string Option, CibOperationKind Kind)[] s_changes =
    [
        ("create", CibOperationKind.Create),
        ("modify", CibOperationKind.Modify),
        ("patch", CibOperationKind.Patch),
        ("replace", CibOperationKind.Replace),
        ("delete", CibOperationKind.Delete),
        ("delete-all", CibOperationKind.Delete),
        ("upgrade", CibOperationKind.Upgrade),
        ("erase", CibOperationKind.Erase),
        ("bump", CibOperationKind.Bump),
    ];

    /// <inheritdoc/>
    protected override string Name => "cibadmin";

    /// <inheritdoc/>
    protected override string Summary => "Query and edit the configuration";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('Q', "query", null, "Query the contents of the CIB (default)"),
        new('C', "create", null, "Create an element; it must not exist"),
        new('M', "modify", null, "Merge an element into the existing one"),
        new('P', "patch", null, "Apply a patchset (crm_diff)"),
        new('R', "replace", null, "Replace an element, a section or everything"),
        new('D', "delete", null, "Delete the first element that matches"),
        new('d', "delete-all", null, "With --xpath, delete all that match"),
        new('E', "erase", null, "Erase configuration and status"),
        new('B', "bump", null, "Increase the version without a change"),
        new('u', "upgrade", null, "Upgrade to the newest schema"),
        new('a', "empty", "SCHEMA", "Print an empty CIB, of the newest schema unless one is named", IsOptional: true),
        new('5', "md5-sum", null, "Print the digest of the given or queried XML, as on disk"),
        new('6', "md5-sum-versioned", null, "Print the digest of the given or queried XML, as in patchsets"),
        new('X', "xml-text", "XML", "Take the XML from this text"),
        new('x', "xml-file", "FILE", "Take the XML from this file"),
        new('p', "xml-pipe", null, "Take the XML from standard input"),
        new('A', "xpath", "XPATH", "Work on what this XPath matches"),
        new('o', "scope", "SECTION", "Work on this section"),
        new('U', "user", "USER", "Act as this user (root and hacluster only)"),
        new('S', "show-access", "STYLE", "With --user: say what the user may do where (color, text, namespace, auto)",
            IsOptional: true),
        new('f', "force", null, "Confirm a destructive command, such as --erase or --delete-all"),
        new('c', "allow-create", null, "With --modify, create what does not exist"),
        new('e', "node-path", null, "With --xpath, print the paths of the matches"),
        new('n', "no-children", null, "With --query, leave out the children"),
        new('l', "local", null, "Has no effect: this node always answers queries"),
        new('s', "sync-call", null, "Has no effect: calls always wait for their result"),
        new('t', "timeout", "TIME", "Accepted for compatibility; has no effect"),
        new('N', "node", "NODE", "Has no effect: every member has the same CIB"),
        new('r', "dc", null, "Accepted for compatibility; has no effect"),
        new('\0', "score", null, "Has no effect: X=\"X++\" is always evaluated"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var change = Array.Find(s_changes, change => options.Has(change.Option));
        if (options["empty"] is { } schema) PrintEmpty(output, schema);
        else if (change.Option is not null) Change(options, output, change.Option, change.Kind);
        else if (options.Has("md5-sum") || options.Has("md5-sum-versioned")) PrintDigest(options, output);
        else if (options["show-access"] is { } style) ShowAccess(context, options, output, style);
        else Query(options, output);
        return output.Finish(NativeExit.Ok);
    }

    private static void PrintEmpty(NativeOutput output, string schema)
    {
        var empty = CibRequests.CreateEmpty(schema.Length > 0 ? schema : null);
        empty.Version = empty.Version with { Epoch = 1 };
        output.Raw("output", empty.ToXml());
    }

    private static void Change(GivenOptions options, NativeOutput output, string command, CibOperationKind kind)
    {
        if (command is "erase" or "upgrade" or "delete-all" && !options.Has("force"))
        {
            var danger = Report.Error(
                "native-needs-force",
                "The supplied command is considered dangerous. To prevent accidental destruction of the cluster, "
                + "the --force flag is required in order to proceed.");
            throw new CommandFailure(danger.WithForceNamed(), NativeExit.Unsafe);
        }

        var input = ReadInput(output.Context, options);
        if (input is null) RefuseMissingInput(options, kind);
        var request = new CibRequest(kind)
        {
            Scope = options["scope"],
            XPath = options["xpath"],
            Input = input,
            AllowCreate = options.Has("allow-create"),
            DeleteAll = options.Has("delete-all"),
            Force = options.Has("force"),
        };
        var result = CibRequests.Apply(output.Context, request, options["user"]);
        CibResultText.Print(output, result);
        if (!result.IsOk) throw CibRequests.Refusal(result.Code, result.Message);
        if (kind is not CibOperationKind.Delete) WarnOfPastedCharacters(input, output);
    }

    private static void RefuseMissingInput(GivenOptions options, CibOperationKind kind)
    {
        if (kind is CibOperationKind.Erase or CibOperationKind.Upgrade or CibOperationKind.Bump) return;
        if (kind == CibOperationKind.Delete && options.Has("xpath")) return;
        var alternative = kind == CibOperationKind.Delete ? "either --xpath or " : "";
        throw CommandFailure.Of(
            "native-input-missing",
            $"The supplied command requires {alternative:_}input via --xml-file, --xml-text, or --xml-pipe",
            exitCode: NativeExit.Usage);
    }

    private static void WarnOfPastedCharacters(XElement? input, NativeOutput output)
    {
        foreach (var pair in input?.DescendantsAndSelf("nvpair") ?? [])
        {
            foreach (var warning in PastedCharacters.FindInValue(pair.Value("name") ?? "", pair.Value("value") ?? ""))
            {
                output.Warn(warning);
            }
        }
    }

    private static void Query(GivenOptions options, NativeOutput output)
    {
        var document = CibRequests.ReadAs(output.Context, options["user"]);
        var noChildren = options.Has("no-children");
        var answer = options["xpath"] is { } xpath
            ? CibQuery.XPath(document, xpath, noChildren)
            : CibQuery.Section(document, options["scope"], noChildren);
        if (answer.Element is null) throw CibRequests.Refusal(answer.Code, answer.Message);
        if (!options.Has("node-path") || !options.Has("xpath"))
        {
            var text = CibWriter.Print(answer.Element);
            output.Raw("output", output.IsXml ? text : TextEncoding.Of(output.Context).MarkIfAmbiguous(text));
        }
        else if (output.IsXml)
        {
            var paths = answer.Paths.Select(path => new XElement("xpath-query-path", new XAttribute("id", path)));
            output.Raw("output", CibWriter.Print(new XElement("xpath-query", paths)));
        }
        else
        {
            foreach (var path in answer.Paths) output.Line(path);
        }
    }

    private static void ShowAccess(ToolContext context, GivenOptions options, NativeOutput output, string style)
    {
        // The listing needs the whole CIB, so it is read as the caller and not as the user in question.
        var document = CibRequests.Load(output.Context, user: "");
        if (!AccessListing.Knows(style))
        {
            throw CommandFailure.Of(
                "native-access-style-unknown",
                $"Unrecognized value for --show-access: \"{style:value}\" (give color, text, namespace or auto)",
                exitCode: NativeExit.Usage);
        }

        if ((options["user"] ?? context.Environment("CIB_user")) is not { Length: > 0 } name)
        {
            throw CommandFailure.Of(
                "native-access-user-missing",
                "--show-access needs the user whose access is to be shown: give --user",
                exitCode: NativeExit.Usage);
        }

        var user = HostUser.Find(name);
        if (user.IsPrivileged)
        {
            throw CommandFailure.Of(
                "native-access-unlimited",
                $"access control does not apply to {name:user}, who may read and change everything",
                exitCode: NativeExit.Configuration);
        }

        var elements = FindElements(document, options["scope"], options["xpath"]);
        if (style is "" or "auto") style = context.Terminal.HasColour ? "color" : "text";
        var withChildren = !options.Has("no-children");
        output.Raw("output", AccessListing.Print(document, elements, user, style, withChildren));
    }

    private static IReadOnlyList<XElement> FindElements(CibDocument document, string? scope, string? xpath)
    {
        try
        {
            var elements = AccessListing.Find(document, scope, xpath);
            if (elements.Count > 0) return elements;
        }
        catch (Exception error) when (error is XPathException or InvalidOperationException)
        {
            throw CommandFailure.Of(
                "native-xpath-invalid",
                $"'{xpath:xpath}' is no XPath that selects elements: {error.Message:reason}",
                exitCode: (int)CibCode.Software);
        }

        throw CommandFailure.Of(
            "native-nothing-matches",
            "CIB API call failed: No such device or address: nothing matches",
            exitCode: (int)CibCode.NotFound);
    }

    private static void PrintDigest(GivenOptions options, NativeOutput output)
    {
        var input = ReadInput(output.Context, options) ?? CibRequests.Load(output.Context).Root;
        var digest = options.Has("md5-sum") ? CibDigest.Version1(input) : CibDigest.Version2(input);
        output.Line(digest);
        output.Element(new XElement("md5-sum", new XAttribute("digest", digest)));
    }

    /// <summary>The XML that the options name, or null if they name none.</summary>
    private static XElement? ReadInput(OperationContext context, GivenOptions options)
    {
        if (options["xml-text"] is { } text) return RootOf(CibReader.Read(text, "the given text"), "input string");
        if (options["xml-file"] is { } file) return RootOf(ReadFile(context, file), file);
        return options.Has("xml-pipe") ? RootOf(ReadFile(context, InputFile.StandardInput), "stdin") : null;
    }

    private static XmlReadResult ReadFile(OperationContext context, string file)
    {
        try
        {
            return CibReader.Read(InputFile.Read(context, file), InputFile.Title(file));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "file-unreadable", $"Couldn't read {file:file}: {error.Message:reason}", exitCode: NativeExit.NoInput);
        }
    }

    private static XElement RootOf(XmlReadResult read, string source) =>
        read.Document?.Root ?? throw ExplainedFailure.Of(
            NativeExit.Data,
            Report.Error("native-input-malformed", $"Couldn't parse input from {source:source}"),
            Message.Join(ListStyle.Clauses, read.Problems.Select(problem => problem.ToReport().Message)));
}
