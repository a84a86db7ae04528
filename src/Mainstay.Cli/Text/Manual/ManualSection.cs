namespace Mainstay.Cli.Text.Manual;

/// <summary>Commands under one heading: a page of the command reference, or a section of a man page.</summary>
/// <param name="Page">The name of the page, without an extension.</param>
/// <param name="Title">The heading.</param>
/// <param name="Entries">The commands.</param>
internal sealed record ManualSection(string Page, string Title, IReadOnlyList<ManualEntry> Entries);
