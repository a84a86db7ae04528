using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary><c>crm_diff</c>: differences of two configurations, and applying them.</summary>
internal sealed class CrmDiffTool : NativeTool
{
    /// <inheritdoc/>
    protected override string Name => "crm_diff";

    /// <inheritdoc/>
    protected override string Summary => "Show the differences of two configurations as a patchset, or apply a patchset";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('o', "original", "FILE", "The configuration before, from a file"),
        new('O', "original-string", "XML", "The configuration before, as text"),
        new('n', "new", "FILE", "The configuration after, from a file"),
        new('N', "new-string", "XML", "The configuration after, as text"),
        new('p', "patch", "FILE", "Apply the patchset in this file to the original"),
        new('c', "cib", null, "Compare as a CIB: the order of attributes does not count, the result's digest is included"),
        new('u', "no-version", null, "Leave the versions out of the patchset"),
    ];

    /// <inheritdoc/>
    protected override int Run(ToolContext context, GivenOptions options, NativeOutput output)
    {
        if (options.Has("no-version") && options.Has("cib"))
        {
            return output.Usage(
                Report.Error("native-no-version-with-cib", "-u/--no-version incompatible with -c/--cib"));
        }

        if (!TryRead(context, options, output, "original", out var original, out var code))
        {
            return code;
        }

        return options["patch"] is { } patch
            ? Apply(context, options, output, original!, patch)
            : Compare(context, options, output, original!); // read above
    }

    private static int Compare(ToolContext context, GivenOptions options, NativeOutput output, XElement original)
    {
        if (!TryRead(context, options, output, "new", out var changed, out var code))
        {
            return code;
        }

        if (original.Name != changed!.Name) // read above
        {
            return output.Fail(
                NativeExit.Data,
                Report.Error("native-roots-differ", "crm_diff: the two documents have different root elements"));
        }

        var isCib = options.Has("cib");
        var patch = CibPatchset.Create(Comparable(original), Comparable(changed), new CibPatchsetOptions
        {
            WithVersion = !options.Has("no-version"),
            WithDigest = isCib,
            WithAttributeOrder = !isCib,
        });
        if (patch is null)
        {
            return output.Finish(NativeExit.Ok);
        }

        if (options.Has("no-version"))
        {
            patch.Elements("change").Where(change => change.Value("path") == "/cib" && change.Value("operation") == "modify").ToList()
                .ForEach(change => change.Remove());
            if (!patch.HasElements) return output.Finish(NativeExit.Ok);
        }
        else if (isCib)
        {
            patch.SetAttributeValue("digest", CibDigest.Version2(changed));
        }

        output.Raw("patchset", CibWriter.Print(patch));
        return output.Finish(NativeExit.Error);
    }

    private static int Apply(ToolContext context, GivenOptions options, NativeOutput output, XElement original, string file)
    {
        if (!TryReadFile(context, output, file, out var patch, out var code))
        {
            return code;
        }

        if (options.Has("no-version"))
        {
            output.Error(
                Report.Warning("native-no-version-ignored", "Warning: -u/--no-version ignored with -p/--patch"));
        }

        if (!original.Is("cib"))
        {
            return output.Fail(
                NativeExit.Data, Report.Error("native-original-not-cib", "crm_diff: the original is not a CIB"));
        }

        original.Remove();
        var result = CibPatchset.Apply(CibDocument.FromRoot(original), patch!); // read above
        if (!result.IsOk)
        {
            return output.Fail(
                NativeExit.Error,
                Report.Error(
                    "native-patch-failed", $"crm_diff: Could not apply patch: {Short(result.Message):reason}"));
        }

        output.Raw("updated", result.Document.ToXml());
        return output.Finish(NativeExit.Ok);
    }

    /// <summary>Who wrote a document with which feature set is no difference.</summary>
    private static XElement Comparable(XElement root)
    {
        var copy = new XElement(root);
        copy.SetAttributeValue("crm_feature_set", null);
        return copy;
    }

    private static string Short(string? message) => message?.Split(':')[0] ?? "the patchset does not fit";

    private static bool TryRead(
        ToolContext context, GivenOptions options, NativeOutput output, string name, out XElement? root, out int code)
    {
        if (options[$"{name}-string"] is { } text)
        {
            return TryTake(output, CibReader.Read(text, $"the {name} text"), out root, out code);
        }

        if (options[name] is { } file)
        {
            return TryReadFile(context, output, file, out root, out code);
        }

        root = null;
        var choices = name == "new" ? "--new, --new-string, or --patch" : "--original or --original-string";
        code = output.Usage(
            Report.Error(
                "native-document-missing",
                $"Either {choices:options} must be specified"));
        return false;
    }

    private static bool TryReadFile(ToolContext context, NativeOutput output, string file, out XElement? root, out int code)
    {
        try
        {
            return TryTake(output, CibReader.Read(InputFile.Read(context, file), InputFile.Title(file)), out root, out code);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            root = null;
            code = output.Fail(
                NativeExit.NoInput,
                Report.Error("file-unreadable", $"crm_diff: Could not read {file:file}: {error.Message:reason}"));
            return false;
        }
    }

    private static bool TryTake(NativeOutput output, XmlReadResult read, out XElement? root, out int code)
    {
        root = read.Document?.Root;
        code = root is null ? output.Fail(
            NativeExit.Data,
            Report.Error(
                "native-xml-malformed",
                $"crm_diff: Could not parse the XML: {string.Join("; ", read.Problems):reason}"))
            : NativeExit.Ok;
        return root is not null;
    }
}
