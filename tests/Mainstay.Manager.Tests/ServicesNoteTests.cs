using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Tests;

public sealed class ServicesNoteTests
{
    [Theory]
    [InlineData(true, false, 0, LeftServicesCause.Unmanaged)]
    [InlineData(true, true, 0, LeftServicesCause.Blocked)]
    [InlineData(false, false, 0, LeftServicesCause.Unfinished)]
    [InlineData(false, false, 100, LeftServicesCause.Fenced)]
    public void An_active_service_is_noted_with_its_cause(bool isPermitted, bool hasFailedStop, int exitCode, LeftServicesCause cause)
    {
        var note = new ServicesNote("run", inherited: null).Judge(new ShutdownProgress(isPermitted, ["db"], hasFailedStop), exitCode);

        Assert.Equal(cause, note?.Cause);
        Assert.Equal(["db"], note!.Resources);
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, LeftServicesCause.Unfinished)]
    public void After_a_crash_only_a_permitted_shutdown_proves_that_nothing_runs(bool isPermitted, LeftServicesCause? cause)
    {
        var progress = new ShutdownProgress(isPermitted, [], HasFailedStop: false);

        Assert.Equal(cause, new ServicesNote("run", LeftServices.Unfinished).Judge(progress, exitCode: 0)?.Cause);
    }
}
