namespace Mainstay.Lab.Tests.Hosts;

/// <summary>Clusters that are run from one place, on hosts that have the package.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class HostScriptTests
{
    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(HostScript.Names), false, MemberType = typeof(HostScript))]
    public Task What_an_administrator_types_has_its_effect(string name) => HostScript.RunAsync(name);
}
