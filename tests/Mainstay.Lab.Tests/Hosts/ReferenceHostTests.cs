namespace Mainstay.Lab.Tests.Hosts;

/// <summary>Clusters whose tools, node agents or quorum device are the reference's on some hosts.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class ReferenceHostTests
{
    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(HostScript.Names), true, MemberType = typeof(HostScript))]
    public Task What_an_administrator_types_has_its_effect(string name) => HostScript.RunAsync(name);
}
