using System.Security.Cryptography;
using Mainstay.Hosts;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>Prints the results of commands that have run on other hosts.</summary>
internal static class HostShellText
{
    /// <summary>Passes on both streams of a command that a node agent has run.</summary>
    /// <returns>The command's exit code.</returns>
    public static int PrintRelayed(ToolContext context, HostProgram result)
    {
        context.Out.Write(result.Output);
        context.Error.Write(result.Error);
        return result.Code;
    }

    /// <summary>Prints the output of each host under its name.</summary>
    /// <exception cref="CommandFailure">The command has failed on a host.</exception>
    public static void PrintRun(ToolContext context, List<PeerAnswer<HostProgram>> answers)
    {
        foreach (var answer in answers)
        {
            if (answer.Value is not { } result) continue;
            context.Out.Write($"INFO: [{answer.Name}]\n{result.Output}");
            context.Error.Write(result.Error);
        }

        Peers.Require(answers);
    }

    /// <summary>Names the hosts that have received a file.</summary>
    /// <exception cref="CommandFailure">A host has not received it.</exception>
    public static void PrintCopy(ToolContext context, List<PeerAnswer<List<Report>>> answers)
    {
        foreach (var answer in answers.Where(answer => answer.Failure is null))
        {
            context.Out.Write($"INFO: {answer.Name}\n");
        }

        Peers.Require(answers);
    }

    /// <summary>Prints how the files differ from the first one, or the checksum of each.</summary>
    public static void PrintComparison(ToolContext context, List<HostFileContent> files, bool showsChecksums)
    {
        if (showsChecksums)
        {
            foreach (var (host, content) in files)
            {
                context.Out.Write($"{host,-16}: {Convert.ToHexStringLower(SHA256.HashData(content))}\n");
            }

            return;
        }

        foreach (var (host, content) in files.Skip(1))
        {
            context.Out.Write(LineDifference.Of((files[0].Host, files[0].Content), (host, content)));
        }
    }
}
