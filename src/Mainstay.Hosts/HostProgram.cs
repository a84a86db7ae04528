using System.ComponentModel;
using System.Diagnostics;

namespace Mainstay.Hosts;

/// <summary>What a program of the host has answered.</summary>
/// <param name="Code">Its exit code.</param>
/// <param name="Output">Standard output.</param>
/// <param name="Error">Standard error.</param>
public sealed record HostProgram(int Code, string Output, string Error)
{
    /// <summary>A program beside this one or in the search path; null where there is none.</summary>
    public static string? Find(string name) =>
        $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin:/usr/bin:/bin"
        .Split(':', StringSplitOptions.RemoveEmptyEntries).Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    /// <summary>How a program is started, with pipes. It works on the running cluster, whatever copy the caller has chosen.</summary>
    public static ProcessStartInfo Prepare(string name, IEnumerable<string> arguments, HostPaths? paths)
    {
        var start = new ProcessStartInfo(Find(name) ?? throw new HostException(Message.Of(
            "program-not-installed", $"'{name:program}' is not installed on this host")), arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var variable in new[] { "CIB_file", "CIB_shadow", "MAINSTAY_API", "NOTIFY_SOCKET" }) start.Environment.Remove(variable);
        foreach (var (variable, value) in paths?.Variables ?? []) start.Environment[variable] = value;
        return start;
    }

    /// <summary>Runs a program to its end.</summary>
    public static HostProgram Run(
        string name, IEnumerable<string> arguments, HostPaths? paths = null, string input = "", string? cibUser = null)
    {
        try
        {
            var start = Prepare(name, arguments, paths);
            if (cibUser is not null) start.Environment["CIB_user"] = cibUser;
            using var process = ChildLimits.Start(start);
            var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            using (process.StandardInput) process.StandardInput.Write(input);
            process.WaitForExit();
            return new HostProgram(process.ExitCode, output.Result, error.Result);
        }
        catch (Exception error) when (error is Win32Exception or IOException)
        {
            throw new HostException(Message.Of(
                "program-not-started", $"cannot run '{name:program}': {error.Message:reason}"));
        }
    }

    /// <summary>The output of a program that has to succeed.</summary>
    public static string Require(string name, params string[] arguments) =>
        Run(name, arguments).OrFail($"'{name} {string.Join(' ', arguments)}'");

    /// <summary>The output, or a failure in the program's words.</summary>
    public string OrFail(string what) => Code == 0 ? Output : throw new HostException(Message.Of(
        "program-failed", $"{what:what} failed: {(Error + Output).Trim():output}"));
}
