using System.Reflection;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Whatever the core can be told is data: a method without a record could not be recorded.</summary>
public sealed class InputTests
{
    [Fact]
    public void Every_method_that_takes_an_input_has_its_record()
    {
        var methods = typeof(ManagerCore).GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .Where(method => method.Name != nameof(ManagerCore.Handle) && method.GetParameters().Any(p => p.ParameterType == typeof(CoreOutbox)))
            .Select(method => method.Name.Replace("Handle", "", StringComparison.Ordinal) + "Input");

        // Two inputs only stand in recordings, and never reach a live core.
        var records = typeof(CoreInput).Assembly.GetTypes()
            .Where(type => type.BaseType == typeof(CoreInput) && type != typeof(UnreadableInput) && type != typeof(SkippedStepsInput))
            .Select(type => type.Name);

        Assert.Equal(records.Order(StringComparer.Ordinal), methods.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void What_can_be_read_takes_no_time_and_gives_no_outputs() =>
        Assert.Equal(
            ["GetCibExcerpt: String resource", "IsFencingStillWanted: String fenceId"],
            from method in typeof(IManagerViews).GetMethods()
            from parameter in method.GetParameters()
            select $"{method.Name}: {parameter.ParameterType.Name} {parameter.Name}");
}
