using System.Text;
using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Text.Manual;

/// <summary>Writes a man page in roff.</summary>
internal sealed class ManPage
{
    private readonly StringBuilder _text = new();

    /// <summary>Begins the page of a program.</summary>
    public ManPage(string program, string summary)
    {
        _text.Append($".TH {program.ToUpperInvariant()} 8 \"\" Mainstay \"System Administration\"\n");

        // Commands and options must be neither hyphenated nor stretched.
        _text.Append(".nh\n.ad l\n");
        Heading("Name");
        _text.Append($"{Escaped(program)} \\- {Escaped(summary)}\n");
    }

    /// <summary>Begins a section.</summary>
    public void Heading(string title) => _text.Append($".SH \"{Escaped(title.ToUpperInvariant())}\"\n");

    /// <summary>Adds a paragraph, in which backticks mark what is typed.</summary>
    public void Prose(string text) => _text.Append($".PP\n{Marked(text)}\n");

    /// <summary>Adds a term with its explanation.</summary>
    public void Term(string term, string meaning) => _text.Append($".TP\n\\fB{Escaped(term)}\\fR\n{Marked(meaning)}\n");

    /// <summary>Adds options.</summary>
    public void Options(IEnumerable<CommandOption> options)
    {
        foreach (var option in options) Term(option.Synopsis, option.Description);
    }

    /// <summary>Adds a section with one subsection for each command.</summary>
    public void Section(ManualSection section)
    {
        Heading(section.Title);
        foreach (var entry in section.Entries)
        {
            _text.Append($".SS \"{Escaped(entry.Title)}\"\n");
            Prose($"`{entry.Synopsis}`");
            Prose(entry.Summary + ".");
            Paragraphs(entry.Description);
            Options(entry.Options);
            if (entry.Examples.Count == 0) continue;
            Prose("Examples:");
            Verbatim(entry.Examples);
        }
    }

    /// <summary>Adds the sections of a page that is about one program.</summary>
    public void Program(ManualEntry entry)
    {
        Heading("Synopsis");
        Prose($"`{entry.Synopsis}`");
        Heading("Description");
        Paragraphs(entry.Description);
        if (entry.OwnHelp is { } help)
        {
            Heading("Options");
            Verbatim(help.Split('\n'));
        }

        Heading("Examples");
        Verbatim(entry.Examples);
    }

    /// <summary>The whole page.</summary>
    /// <param name="seeAlso">Other man pages of section 8.</param>
    public string Finish(params IEnumerable<string> seeAlso)
    {
        Heading("See also");
        Prose(string.Join(", ", seeAlso.Select(page => $"`{page}`(8)")));
        Prose("The manual is in /usr/share/doc/mainstay.");
        return _text.ToString();
    }

    // A line that begins with a full stop would be a request.
    private static string Escaped(string text)
    {
        var escaped = text
            .Replace("\\", "\\e", StringComparison.Ordinal)
            .Replace("-", "\\-", StringComparison.Ordinal)
            .Replace("'", "\\(aq", StringComparison.Ordinal)
            .Replace("\"", "\\(dq", StringComparison.Ordinal);
        return escaped.StartsWith('.') ? "\\&" + escaped : escaped;
    }

    private static string Marked(string text)
    {
        // A long list of alternatives may be broken after each of them.
        var parts = Escaped(text).Replace("|", "|\\:", StringComparison.Ordinal).Split('`');
        return string.Concat(parts.Select((part, index) => index % 2 == 1 ? $"\\fB{part}\\fR" : part));
    }

    private void Paragraphs(IEnumerable<Paragraph> paragraphs)
    {
        foreach (var paragraph in paragraphs)
        {
            if (paragraph.IsTable) Verbatim(paragraph.Text.Split('\n'));
            else Prose(paragraph.Text);
        }
    }

    private void Verbatim(IEnumerable<string> lines) =>
        _text.Append($".PP\n.RS 4\n.nf\n{string.Join('\n', lines.Select(Escaped))}\n.fi\n.RE\n");
}
