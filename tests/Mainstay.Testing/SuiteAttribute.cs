using Xunit.v3;

namespace Mainstay.Testing;

/// <summary>The reasons why a test is not part of a plain <c>dotnet test</c>. Each is a suite of <c>eng/test.sh</c>.</summary>
public enum Suite
{
    /// <summary>The test is a campaign, or takes several seconds.</summary>
    Long,

    /// <summary>The test needs root, or a program that the .NET SDK does not bring.</summary>
    Host,

    /// <summary>The test reads the outside recordings.</summary>
    Recorded,
}

/// <summary>Moves a test, or all tests of a class, from <c>dotnet test</c> to a suite.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SuiteAttribute(Suite suite) : Attribute, ITraitAttribute
{
    public Suite Suite => suite;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(nameof(Suite), suite.ToString())];
}
