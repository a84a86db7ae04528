using System.Text;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native;

/// <summary>What the native tools of this area share: reading options, help and version.</summary>
internal abstract class NativeTool : ITool
{
    /// <summary>The tool's name.</summary>
    protected abstract string Name { get; }

    /// <summary>One line about the tool.</summary>
    protected abstract string Summary { get; }

    /// <summary>The tool's own options.</summary>
    protected abstract IReadOnlyList<Option> Options { get; }

    /// <summary>Output formats besides text, xml and none.</summary>
    protected virtual IReadOnlyList<string> MoreFormats => [];

    // The tool's own letters win: -Q is "query" for one tool and "quiet" for the others.
    private List<Option> KnownOptions => [.. Options, .. NativeOutput.Options];

    /// <summary>Reads a command line as the tool does.</summary>
    public GivenOptions ReadOptions(IReadOnlyList<string> args) =>
        OptionReader.Read(KnownOptions, args, new NativeDialect());

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var options = ReadOptions(args);
        var output = NativeOutput.Create(context, Name, args, options);
        if (options.Mistake is not null)
        {
            return output.Usage(options.Mistake);
        }

        if (options["output-as"] is not (null or "text" or "xml" or "none") and { } format
            && !MoreFormats.Contains(format, StringComparer.Ordinal))
        {
            return output.Usage(
                Report.Error(
                    "native-format-unknown",
                    $"Invalid value for --output-as: {format:value} (give "
                    + $"{string.Join(", ", MoreFormats.Append("text")):allowed} or xml)"));
        }

        if (options.Has("help") || options.Has("help-all"))
        {
            context.Out.Write(Help(KnownOptions));
            return NativeExit.Ok;
        }

        if (options.Has("version"))
        {
            context.Out.Write($"Mainstay {ProductVersion.Text}\nCompatible with the tools of Pacemaker 3.0\n");
            return NativeExit.Ok;
        }

        return Run(context, options, output);
    }

    /// <summary>Does the tool's work.</summary>
    protected abstract int Run(ToolContext context, GivenOptions options, NativeOutput output);

    /// <summary>Reads the CIB, or reports why not.</summary>
    protected static bool TryLoadCib(
        ToolContext context, NativeOutput output, out CibDocument document, out int code, string? user = null)
    {
        var loaded = CibSource.Of(context, user: user).Load();
        document = loaded.Document ?? CibDocument.CreateEmpty();
        code = loaded.Code;
        if (loaded.Document is null)
        {
            code = output.Fail(loaded.ToFailure());
        }

        return loaded.Document is not null;
    }

    private string Help(IReadOnlyList<Option> known)
    {
        const int Column = 30;
        var text = new StringBuilder($"Usage:\n  {Name} [OPTION...]\n\n{Summary}\n\nOptions:\n");
        foreach (var option in known.Where(option => option.Help.Length > 0))
        {
            var letter = option.Short == '\0' ? "    " : $"-{option.Short}, ";
            var name = $"  {letter}--{option.Long}{(option.Argument is null ? string.Empty : $"={option.Argument}")}";
            text.Append(name.Length < Column ? name.PadRight(Column) : name + "\n" + new string(' ', Column)).Append(option.Help)
                .Append('\n');
        }

        return text.ToString();
    }
}
