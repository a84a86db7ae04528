using System.Text;

namespace Mainstay.Cli.Tools;

/// <summary>
/// The arguments of this process. The runtime reads them as UTF-8, and replaces other bytes in silence.
/// </summary>
internal static class ProcessArguments
{
    /// <summary>The file in which the kernel keeps the arguments, each ended by a zero byte.</summary>
    public const string KernelFile = "/proc/self/cmdline";

    /// <summary>
    /// Whether the runtime's arguments can be taken as they are. Most command lines need nothing more.
    /// </summary>
    public static bool AreAscii(string[] args)
    {
        foreach (var argument in args)
        {
            if (!Ascii.IsValid(argument)) return false;
        }

        return true;
    }

    /// <summary>Decodes the arguments again, and warns of pasted characters in them.</summary>
    /// <param name="context">The user.</param>
    /// <param name="commandLine">The content of <see cref="KernelFile"/>.</param>
    /// <param name="count">How many of its last words are arguments. The words before them name the program.</param>
    /// <exception cref="CommandFailure">An argument is no text in the user's encoding.</exception>
    public static string[] Decode(ToolContext context, ReadOnlySpan<byte> commandLine, int count)
    {
        var words = new List<byte[]>();
        foreach (var range in commandLine[..^1].Split((byte)0)) words.Add(commandLine[range].ToArray());
        var encoding = TextEncoding.Of(context);
        var args = new string[count];
        for (var index = 0; index < count; index++)
        {
            args[index] = encoding.DecodePart(
                words[words.Count - count + index], new TextPlace($"argument {index + 1}"));
        }

        if (AgentCaller.IsCalling(context)) return args;
        foreach (var warning in PastedCharacters.Find(args)) context.Emit(warning);
        return args;
    }
}
