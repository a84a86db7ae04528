using System.ComponentModel;
using System.Diagnostics;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary>Carries out one command of <c>crm_shadow</c>. Each method returns the exit status.</summary>
internal sealed class ShadowCommand(ToolContext context, GivenOptions options, NativeOutput output)
{
    private const int NotConfigured = 6;
    private const string CreatedHint =
        "A new shadow instance was created.  To begin using it paste the following into your shell:";

    private string? ActiveName => ShadowCopies.Active(context);

    private bool IsForced => options.Has("force");

    /// <summary>Runs a command that concerns the active copy.</summary>
    public int RunOnActive(string command)
    {
        if (ActiveName is not { } name)
        {
            var report = Report.Error("native-shadow-not-active", "No active shadow configuration defined");
            return output.Fail(NativeExit.NoSuchObject, report);
        }

        var copy = new ShadowCopy(output.Context, name);
        switch (command)
        {
            case "which":
                output.Line(name);
                output.Element(Element(copy));
                return output.Finish(NativeExit.Ok);
            case "file":
                output.Line(copy.FilePath);
                output.Element(Element(copy, new XAttribute("file", copy.FilePath)));
                return output.Finish(NativeExit.Ok);
            case "edit":
                return Edit(copy);
            case "display":
                PrintDocument(copy, "content", copy.Load().ToXml());
                return output.Finish(NativeExit.Ok);
            default:
                if (copy.Difference() is not { } patchset) return output.Finish(NativeExit.Ok);
                PrintDocument(copy, "xml-patchset", CibWriter.Print(patchset));
                return output.Finish(NativeExit.Error);
        }
    }

    /// <summary>Runs a command that names its copy.</summary>
    public int RunOnNamed(string command, string name)
    {
        var copy = new ShadowCopy(output.Context, name);
        if (!IsForced && FindDanger(command, name) is { } danger)
        {
            return output.Fail(NativeExit.Usage, danger.WithForceNamed());
        }

        switch (command)
        {
            case "create":
                copy.Create(IsForced);
                return Enter(name, CreatedHint);
            case "create-empty":
                var document = copy.CreateEmpty(IsForced, options["validate-with"]);
                output.Line($"Created new {document.SchemaName} configuration");
                return Enter(name, CreatedHint);
            case "commit":
                copy.Commit(includesStatus: options.Has("all"));
                return Leave();
            case "delete":
                copy.Delete();
                return Leave();
            case "reset":
                copy.Reset();
                return Enter(name, CreatedHint);
            default:
                copy.RequireExisting();
                return Enter(name, "To switch to the named shadow instance, paste the following into your shell:");
        }
    }

    private Report? FindDanger(string command, string name)
    {
        if (command is "commit" or "delete")
        {
            return Report.Error(
                "native-needs-force",
                "The supplied command is considered dangerous.  To prevent accidental destruction of the cluster, "
                + "the --force flag is required in order to proceed.");
        }

        if (command == "switch" || ActiveName is null || ActiveName == name) return null;
        return Report.Error(
            "native-shadow-differs",
            $"The supplied shadow instance ({name:name}) is not the same as the active one ({ActiveName:active}).\n"
            + $"  To prevent accidental destruction of the cluster, "
            + $"the --force flag is required in order to proceed.");
    }

    // A person at a terminal gets a shell that works on the copy. Any other caller gets the command to paste.
    private int Enter(string name, string hint)
    {
        output.Line("Setting up shadow instance");
        var shell = context.Environment("SHELL");
        if (options.Has("batch") || !context.Terminal.IsInteractive || string.IsNullOrEmpty(shell) || output.IsXml)
        {
            var instruction = $"CIB_shadow={name} ; export CIB_shadow";
            output.Line(hint);
            output.Line($"  {instruction}");
            output.Element(new XElement("instruction", $"{hint} {instruction}"));
            return output.Finish(NativeExit.Ok);
        }

        output.Line("Type Ctrl-D to exit the crm_shadow shell");
        var exitCode = output.Finish(NativeExit.Ok);
        return exitCode == NativeExit.Ok ? RunProgram(shell, [], name) : exitCode;
    }

    private int Leave()
    {
        if (ActiveName is not null)
        {
            output.Line("Please remember to unset the CIB_shadow variable by pasting the following into your shell:");
            output.Line("  unset CIB_shadow");
            output.Element(new XElement("instruction", "unset CIB_shadow"));
        }

        return output.Finish(NativeExit.Ok);
    }

    private int Edit(ShadowCopy copy)
    {
        if (context.Environment("EDITOR") is not { Length: > 0 } editor)
        {
            return output.Fail(NotConfigured, Report.Error("native-editor-unset", "No value for EDITOR defined"));
        }

        var exitCode = RunProgram(editor, [copy.FilePath], copy.Name);
        if (exitCode != NativeExit.Ok) return exitCode;
        var loaded = CibLoad.OfFile(copy.FilePath);
        if (loaded.Document is null) throw new CommandFailure(loaded.ToFailure().Reports, NativeExit.Data);
        return output.Finish(NativeExit.Ok);
    }

    private static int RunProgram(string program, string[] arguments, string shadowName)
    {
        try
        {
            var start = new ProcessStartInfo(program, arguments) { UseShellExecute = false };
            start.Environment["CIB_shadow"] = shadowName;
            return ProcessRunner.RunInteractive(start);
        }
        catch (Win32Exception error)
        {
            throw CommandFailure.Of(
                "native-program-failed", $"Could not start {program:program}: {error.Message:reason}");
        }
    }

    private void PrintDocument(ShadowCopy copy, string elementName, string text)
    {
        output.Text(text);
        output.Element(Element(copy, new XElement(elementName, new XCData(text))));
    }

    private static XElement Element(ShadowCopy copy, XObject? content = null) =>
        new("shadow", new XAttribute("instance", copy.Name), content);
}
