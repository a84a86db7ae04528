using System.Xml.Linq;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Text.Native;

/// <summary>Prints the status of the cluster and its errors in the wording of <c>crm_mon</c>.</summary>
internal static class StatusOutput
{
    private const string Tool = "crm_mon";

    /// <summary>Prints the status once, and returns the exit code.</summary>
    /// <param name="context">The tool's context.</param>
    /// <param name="request">What is printed.</param>
    /// <param name="quotedArguments">What the attribute <c>request</c> of XML output shows after the tool.</param>
    public static int PrintOnce(ToolContext context, StatusRequest request, IReadOnlyList<string> quotedArguments) =>
        ToolOutput.Run(context, Tool, (named, text) =>
        {
            var isXml = request.Format == StatusFormat.Xml;
            return PrintOnce(named, request, isXml ? NativeOutput.Xml(named, Tool, quotedArguments) : text);
        });

    /// <summary>Prints the status or the reason why it cannot be read, and finishes the output.</summary>
    public static int PrintOnce(ToolContext context, StatusRequest request, NativeOutput output)
    {
        try
        {
            return Print(context, request, output);
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Disconnected)
        {
            // Monitoring plugins look for these words.
            return output.Fail(CommandFailure.Of(
                "native-connection-failed",
                $"Connection to cluster failed: {failure.Reports[0].Message:reason}",
                exitCode: failure.ExitCode));
        }
        catch (CommandFailure failure)
        {
            return output.Fail(failure);
        }
    }

    /// <summary>Prints the status, and finishes the output.</summary>
    /// <exception cref="CommandFailure">The status cannot be read.</exception>
    public static int Print(ToolContext context, StatusRequest request, NativeOutput output)
    {
        var now = context.Now;
        var options = request.Options;
        var needsConstraints = options.Shows(StatusSections.Bans | StatusSections.Tickets);
        var snapshot = SnapshotSource.Read(context, request.File, now, needsConstraints, isBrief: !options.ShowsHistories);
        switch (request.Format)
        {
            case StatusFormat.Text:
                output.Text(StatusText.Print(snapshot, options, now));
                break;
            case StatusFormat.Xml:
                foreach (var element in StatusXml.Elements(snapshot, options, now)) output.Element(element);
                break;
            case StatusFormat.OldXml:
                var elements = StatusXml.Elements(snapshot, options, now);
                output.Text(CibXml.Print(new XElement(Tool, new XAttribute("version", "3.0.2"), elements)));
                break;
            case StatusFormat.Html:
                output.Text(StatusHtml.Print(StatusText.Blocks(snapshot, options, now), request.Page));
                break;
        }

        return output.Finish(NativeExit.Ok);
    }
}
