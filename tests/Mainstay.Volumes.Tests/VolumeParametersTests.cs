namespace Mainstay.Volumes.Tests;

public sealed class VolumeParametersTests
{
    public static VolumeSettings Sample { get; } = new(
        "0b9f6f0e-5c0a-4c57-9a52-6d0c1f1f7a11",
        new VolumeCopy("n1", new VolumeBacking(BackingKind.File, "/srv/my \"files\""), "192.0.2.1"),
        new VolumeCopy("n2", new VolumeBacking(BackingKind.VolumeGroup, "vg0"), "192.0.2.2"),
        Minor: 1000,
        Port: 7800,
        "ext4",
        "/mnt/mainstay/data");

    [Fact]
    public void Settings_survive_their_parameters()
    {
        var parameters = Reader();

        Assert.Equal(Sample, parameters.Read());
        Assert.Empty(parameters.Problems);
    }

    [Theory]
    [InlineData("uuid", "1234")]
    [InlineData("disk1", "/dev/sdb")]
    [InlineData("disk2", "vg:../../etc")]
    [InlineData("address1", "192.0.2.1:1; }")]
    [InlineData("fstype", "btrfs")]
    [InlineData("port", "")]
    [InlineData("mount", "data")]
    public void A_wrong_parameter_is_named(string name, string value)
    {
        var parameters = Reader((name, value));

        parameters.Read();

        Assert.Contains(name, Assert.Single(parameters.Problems).Text, StringComparison.Ordinal);
    }

    private static VolumeParameters Reader(params (string Name, string Value)[] changes) =>
        new(name => changes.Concat(VolumeParameters.Write(Sample)).FirstOrDefault(pair => pair.Name == name).Value);
}
