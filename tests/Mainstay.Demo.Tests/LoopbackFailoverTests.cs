using System.Diagnostics;

namespace Mainstay.Demo.Tests;

/// <summary>Runs three nodes as real processes on loopback addresses, which needs neither root nor the lab.</summary>
public sealed class LoopbackFailoverTests
{
    [Fact]
    public async Task A_web_server_moves_after_its_node_has_lost_power_and_was_fenced()
    {
        // The token timeout is long because other tests keep the processors busy.
        var program = Path.Combine(AppContext.BaseDirectory, "mainstay");
        var start = new ProcessStartInfo(program, ["demo", "--token", "5000"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };

        using var demo = Process.Start(start)!;
        var errors = demo.StandardError.ReadToEndAsync();
        var output = await demo.StandardOutput.ReadToEndAsync();
        await demo.WaitForExitAsync();

        Assert.True(demo.ExitCode == 0, output + await errors);
        Assert.Matches(@"(?s)(node\d) loses power.*reboot of \1 [^\n]*: OK", output);
        Assert.Matches(@"power cut to service back .*\((node\d) -> (?!\1)node\d\)", output);
        Assert.Contains("never ran on two nodes at once", output, StringComparison.Ordinal);
    }
}
