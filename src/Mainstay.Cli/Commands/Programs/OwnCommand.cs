using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>A command of <c>mainstay</c> that pcs does not have. Its tool reads the arguments itself.</summary>
/// <param name="Words">Its words.</param>
/// <param name="Usage">Its arguments, for the synopsis.</param>
internal sealed record OwnCommand(string Words, string Usage) : CommandDeclaration(Words, Usage);
