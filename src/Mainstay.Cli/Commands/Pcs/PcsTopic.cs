using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>A group of the pcs grammar, or a part of a large one.</summary>
/// <param name="Group">The first word of its commands.</param>
/// <param name="Page">The name of its page in the command reference.</param>
/// <param name="Title">The heading of that page.</param>
/// <param name="Table">Makes its commands.</param>
internal sealed record PcsTopic(string Group, string Page, string Title, Func<PcsCommand[]> Table)
    : CommandTopic(Page, Title, Table);
