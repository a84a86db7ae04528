using System.Diagnostics;
using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Tests;

public sealed class InheritedDescriptorsTests
{
    [Fact]
    public void The_fallback_for_an_old_glibc_keeps_an_unmarked_descriptor_from_children()
    {
        var descriptor = NativeMethods.open("/dev/zero", NativeMethods.O_RDWR);
        try
        {
            Assert.Contains("/dev/zero", DescriptorsOfAChild());

            Assert.Equal(0, InheritedDescriptors.MarkAllCloseOnExec());

            Assert.DoesNotContain("/dev/zero", DescriptorsOfAChild());
        }
        finally
        {
            _ = NativeMethods.close(descriptor);
        }
    }

    private static string DescriptorsOfAChild()
    {
        var start = new ProcessStartInfo("ls", ["-l", "/proc/self/fd"]) { RedirectStandardOutput = true, UseShellExecute = false };
        using var child = Process.Start(start)!;
        return child.StandardOutput.ReadToEnd();
    }
}
