using Xunit.Sdk;

namespace Mainstay.Testing;

/// <summary>Holds the right behaviour against an open fault of <c>docs/known-faults.md</c>, until that fault is fixed.</summary>
public static class KnownFault
{
    /// <summary>
    /// Passes while <paramref name="assertRightBehaviour"/> fails, and fails once it passes. Set the scene and check it before the
    /// call, so that a broken scene cannot pass for the fault. Only a failed assertion counts; any other exception fails the test.
    /// </summary>
    public static void Expect(string name, Action assertRightBehaviour)
    {
        try
        {
            assertRightBehaviour();
        }
        catch (XunitException failure)
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"The known fault '{name}' is still open: {failure.Message}");
            return;
        }

        Assert.Fail(
            $"The known fault '{name}' did not show. If it is fixed, keep the assertion as a plain test, "
            + "and remove the fault from docs/known-faults.md.");
    }
}
