namespace Mainstay.Cli.Tools.Declarations;

/// <summary>Commands that are declared together, and share a page of the command reference.</summary>
/// <param name="Page">The name of the page.</param>
/// <param name="Title">Its heading.</param>
/// <param name="Commands">Makes the declarations, so that start-up pays only for those in use.</param>
internal record CommandTopic(string Page, string Title, Func<IReadOnlyList<CommandDeclaration>> Commands);
