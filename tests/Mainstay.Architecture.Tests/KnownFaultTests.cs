using Mainstay.Testing;
using Xunit.Sdk;

namespace Mainstay.Architecture.Tests;

/// <summary>A test that expects a fault passes only while an assertion of the right behaviour fails.</summary>
public sealed class KnownFaultTests
{
    [Fact]
    public void A_failed_assertion_passes_and_is_printed()
    {
        KnownFault.Expect("sample", () => Assert.Fail("two copies"));

        Assert.Contains("'sample' is still open: two copies", TestContext.Current.TestOutputHelper!.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_right_behaviour_fails_and_names_the_fault()
    {
        var failure = Assert.Throws<FailException>(() => KnownFault.Expect("sample", () => Assert.Single(["node1"])));

        Assert.Contains("'sample' did not show", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_exception_does_not_pass_for_the_fault() =>
        Assert.Throws<InvalidOperationException>(() => KnownFault.Expect("sample", () => throw new InvalidOperationException()));
}
