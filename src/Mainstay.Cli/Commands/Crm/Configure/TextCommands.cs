using System.Text;
using System.Xml.Linq;
using Mainstay.Cli.Text.Scripts;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>The configuration as a text: shown, saved, loaded, edited and filtered. A text is taken whole or not at all.</summary>
internal static class TextCommands
{
    /// <summary><c>show [xml] [obscure:PATTERN]... [SELECTION...]</c>.</summary>
    public static void Show(CrmShell shell, string[] args)
    {
        var given = OptionReader.Read([Option.Valued("show-as")], args);
        switch (given["show-as"] ?? shell.Options["show-as"])
        {
            case var _ when given.Mistake is { } mistake: throw new UsageMistake(mistake.Message);
            case "pcs" when given.Rest.Count == 0:
                shell.Screen.Page(ConfigurationScript.Print(shell.Context, shell.Draft.Cib));
                return;
            case "crm":
                Page(shell, Whole(shell, isXml: false, Selection.Of(shell, given.Rest)));
                return;
            case not null:
                throw new UsageMistake(Message.Of(
                    "show-as-with-selection", "--show-as takes crm, or pcs without a selection"));
        }

        var words = given.Rest.ToLookup(word => word.StartsWith("obscure:", StringComparison.Ordinal));
        string[] hidden = [.. words[true].Select(word => word["obscure:".Length..])];
        var usual = shell.Settings["obscure_pattern"].Split([' ', '|'], StringSplitOptions.RemoveEmptyEntries);
        var style = TextStyle.ToShow(shell.Draft.Cib, hidden.Length > 0 ? hidden : usual);
        var (isXml, objects) = Choose(shell, [.. words[false]]);
        if (isXml) Page(shell, Selection.Xml(shell.Draft, objects));
        else Page(shell, shell.Screen.Coloured(Selection.Text(shell, objects, style)));
    }

    /// <summary><c>save [xml] [SELECTION...] FILE</c>.</summary>
    public static void Save(CrmShell shell, string[] args)
    {
        var (isXml, objects) = Choose(shell, args[..^1]);
        var text = TextEncoding.Of(shell.Context).MarkIfAmbiguous(Whole(shell, isXml, objects));
        if (args[^1] == InputFile.StandardInput) shell.Context.Out.Write(text);
        else if (File.Exists(args[^1]) && args[^1].StartsWith("/dev/", StringComparison.Ordinal)) File.WriteAllText(args[^1], text);
        else DurableFile.WriteUserFile(args[^1], text);
    }

    /// <summary><c>load [xml] replace|update|push FILE|URL|-</c>.</summary>
    public static void Load(CrmShell shell, string[] args)
    {
        var isXml = args[0] == "xml";
        if (args[(isXml ? 1 : 0)..] is not [var method, var file]) throw new UsageMistake(Message.Of(
            "load-arguments-expected", "Expected a method and a file"));
        if (method is not ("replace" or "update" or "push"))
        {
            throw new UsageMistake(Message.Of(
                "load-method-unknown",
                $"Unknown method {method:method}{Suggestion.For(method, ["replace", "update", "push"]):hint}"));
        }

        // The nodes of a running cluster are the ring's to say.
        var keepsNodes = method == "replace" || shell.Source.IsLive;
        var scope = shell.Draft.Objects.Where(element => method != "update" && !(keepsNodes && element.Name == "node")).ToList();
        var read = Read(shell, Fetch(shell, file, isXml), InputFile.Title(file), isXml, isUsersFile: true);
        if (read.Count == 0 && scope.Count > 0) ConfirmEmpty(shell, InputFile.Title(file));
        foreach (var (place, definition) in read) ObscuredValues.Restore(shell, place, definition);
        Take(shell, read, isAdding: method == "update", scope);
    }

    /// <summary><c>edit [xml] [SELECTION...]</c>. After a mistake the text is offered again as it was left.</summary>
    public static void Edit(CrmShell shell, string[] args)
    {
        if (shell.IsScript)
        {
            shell.Reporter.Info(Report.Info("edit-in-script", "edit not allowed in batch mode"));
            throw new ReportedFailure();
        }

        var (isXml, objects) = Choose(shell, args);
        var before = Encoding.UTF8.GetBytes(Whole(shell, isXml, objects));
        for (var text = before; !(text = OutsidePrograms.Edit(shell, text, isXml ? "xml" : "pcmk")).SequenceEqual(before);)
        {
            try
            {
                Replace(shell, objects, text, "the text", isXml);
                return;
            }
            catch (CommandFailure failure)
            {
                shell.Reporter.Error(failure.Reports);
                if (!shell.Ask("Edit or discard changes (yes to edit, no to discard)")) throw new ReportedFailure();
            }
        }
    }

    /// <summary><c>filter PROGRAM [xml] [SELECTION...]</c>.</summary>
    public static void Filter(CrmShell shell, string[] args)
    {
        var (isXml, objects) = Choose(shell, args[1..]);
        var text = OutsidePrograms.Filter(args[0], Whole(shell, isXml, objects, isOneLine: true));
        Replace(shell, objects, text, "the filter's output", isXml);
    }

    /// <summary>The definitions in a text or in a CIB, each with its place; all mistakes at once.</summary>
    public static List<(TextPlace Place, XElement Element)> Read(
        CrmShell shell, byte[] content, string source, bool isXml, bool isUsersFile = false)
    {
        var whole = TextPlace.Of(shell.Context, source);
        if (isXml)
        {
            var root = CibXml.Load(content, whole.Source).Root!;
            var configuration = root.Name == "configuration" ? root : root.Element("configuration")
                ?? new XElement(
                    "configuration", root.Name == "resources" || !CrmObject.IsObject(root) ? root : new XElement("resources", root));
            return [.. CrmObject.All(configuration).Where(element => CibTree.Parent(element) is null)
                .Select(element => (whole, element))];
        }

        var read = new List<(TextPlace, XElement)>();
        var mistakes = new List<Report>();
        var repeated = new RepeatedValues();
        var nodes = shell.Draft.NodeNames.ToList();
        var syntax = new ObjectSyntax(() => nodes, shell.Agents.ProviderOf);

        // What an editor or a filter returns began as Mainstay's own UTF-8, whatever the locale is.
        var decoded = isUsersFile ? InputFile.Decode(shell.Context, content, source) : InputFile.Decode(content, source);
        CheckIfLarge(shell, decoded, whole);
        foreach (var line in ScriptText.Lines(new StringReader(decoded)))
        {
            var place = whole with { Line = line.Number };
            foreach (var warning in line.PastedCharacters) shell.Reporter.Remark(place.Locate(warning));
            try
            {
                var element = syntax.Read(ScriptText.Words(line.Text));
                element.AddFirst(line.Comments.Select(text => new XComment(text.Replace("--", "- -", StringComparison.Ordinal) + " ")));
                if (element.Name == "node" && element.Text("uname") is { } name && !nodes.Contains(name)) nodes.Add(name);
                foreach (var warning in repeated.Check(element)) shell.Reporter.Remark(place.Locate(warning));
                read.Add((place, element));
            }
            catch (CommandFailure failure) when (mistakes.Count < Cib.CibValidator.ProblemCountMax)
            {
                mistakes.AddRange(failure.Reports.Select(place.Locate));
            }
        }

        if (mistakes.Count == 0) return read;
        throw NothingTaken(mistakes);
    }

    /// <summary>Puts definitions into the draft, or after a mistake none.</summary>
    public static void Take(
        CrmShell shell, List<(TextPlace Place, XElement Element)> read, bool isAdding, List<XElement> scope)
    {
        var before = shell.Draft;
        var trial = before.Copy();
        new Definitions(shell, trial).Apply(read, isAdding, [.. scope.Select(trial.Counterpart).OfType<XElement>()]);
        var deleted = CibTree.Resources(before.Cib)
            .Where(resource => resource.Name == "primitive" && trial.Counterpart(resource) is null);
        new Removal(shell, before).RequireStopped(deleted, "delete");
        shell.Draft = trial;
    }

    private static void CheckIfLarge(CrmShell shell, string text, TextPlace whole)
    {
        if (LargeText.FindMistake(text, shell.Agents, shell.Draft.NodeNames) is not var (line, failure)) return;
        var place = whole with { Line = line.Number };
        foreach (var warning in line.PastedCharacters) shell.Reporter.Remark(place.Locate(warning));
        throw NothingTaken(failure.Reports.Select(place.Locate));
    }

    private static CommandFailure NothingTaken(IEnumerable<Report> mistakes) =>
        new([.. mistakes, Report.Error("nothing-taken", "none of it was applied")]);

    // Output that is redirected may be loaded again.
    private static void Page(CrmShell shell, string text) => shell.Screen.Page(
        shell.Context.Terminal.IsInteractive ? text : TextEncoding.Of(shell.Context).MarkIfAmbiguous(text));

    private static void Replace(CrmShell shell, List<XElement> objects, byte[] text, string source, bool isXml)
    {
        var read = Read(shell, text, source, isXml);
        if (read.Count == 0 && objects.Count > 0 && objects.Count == Selection.Of(shell, []).Count)
        {
            ConfirmEmpty(shell, source);
        }

        Take(shell, read, isAdding: false, objects);
    }

    // An empty text is usually the output of a program that has failed.
    private static void ConfirmEmpty(CrmShell shell, string source)
    {
        var error = Report.Error(
            "text-deletes-everything", $"{source:file} has no definitions, so the whole configuration would be deleted");
        if (!shell.IsForced) throw new CommandFailure(error.AsForceable());
    }

    private static (bool IsXml, List<XElement> Objects) Choose(CrmShell shell, string[] words) =>
        words is ["xml", .. var rest] ? (true, Selection.Of(shell, rest)) : (false, Selection.Of(shell, words));

    private static string Whole(CrmShell shell, bool isXml, List<XElement> objects, bool isOneLine = false) =>
        isXml ? Selection.Xml(shell.Draft, objects) : Selection.Text(shell, objects, TextStyle.ToSave(shell.Draft.Cib), isOneLine);

    private static byte[] Fetch(CrmShell shell, string file, bool isXml)
    {
        var sizeMax = isXml ? InputFile.FileSizeMax : InputFile.TextSizeMax;
        if (!Uri.TryCreate(file, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
        {
            var path = file.StartsWith("file://", StringComparison.Ordinal) ? file["file://".Length..] : file;
            return shell.ReadFile(path, sizeMax);
        }

        try
        {
            using var client = new HttpClient { MaxResponseContentBufferSize = sizeMax };
            return client.GetByteArrayAsync(address, shell.Context.Cancellation).GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            throw CommandFailure.Of("download-failed", $"could not open {file:address}: {ErrorText.Of(error):reason}");
        }
    }
}
