using System.Diagnostics;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>The user's editor, pager and filters. Each is a command line of the user's own, and so is given to a shell.</summary>
internal static class OutsidePrograms
{
    /// <summary>A text after the user has edited it. The file is in a private folder: it may hold passwords.</summary>
    public static byte[] Edit(CrmShell shell, byte[] text, string extension)
    {
        using var folder = new ScratchFolder();
        var file = folder.Write("edit." + extension, text);
        var editor = new ProcessStartInfo("/bin/sh", ["-c", shell.Settings["editor"] + " \"$1\"", "sh", file]);
        var status = ProcessRunner.RunInteractive(editor);
        return status == 0 ? InputFile.Read(file) : throw CommandFailure.Of(
            "crm-editor-failed",
            $"the editor '{shell.Settings["editor"]:editor}' has ended with {status:status}, and nothing "
            + $"is changed; 'options editor' names another");
    }

    /// <summary>What a program makes of a text.</summary>
    public static byte[] Filter(string command, string text)
    {
        using var folder = new ScratchFolder();
        var input = folder.Write("input", Encoding.UTF8.GetBytes(text));

        // The output goes through a file, because a pipe's reader would replace bytes that are not UTF-8.
        var output = folder.Write("output", []);
        HostProgram.Run("sh", ["-c", $"exec <\"$1\" >\"$2\"; {command}", "sh", input, output], limit: ProcessRunner.NoLimit)
            .OrFail($"the filter '{command}'");
        return InputFile.Read(output);
    }

    /// <summary>Shows a text by a pager; false where there is no such program.</summary>
    public static bool TryPage(string pager, string text)
    {
        if (pager.Split(' ')[0] is not [_, ..] program || !(File.Exists(program) || HostProgram.Find(program) is not null)) return false;
        using var folder = new ScratchFolder();
        var file = folder.Write("text", Encoding.UTF8.GetBytes(text));
        ProcessRunner.RunInteractive(new ProcessStartInfo("/bin/sh", ["-c", $"LESS=${{LESS-FRX}} {pager} <\"$1\"", "sh", file]));
        return true;
    }
}
