namespace Mainstay.Cli.Tests.Baselines;

public sealed class BaselineTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void An_update_adds_what_is_new_and_hides_no_removal()
    {
        File.WriteAllLines(_path, ["start | --all | --wait", "stop"]);
        Promise[] present = [new("start", "--all"), new("start", "--new"), new("move")];
        var baseline = new Baseline(_path);

        baseline.Add(present);

        Assert.Equal(["move", "start | --all | --new | --wait", "stop"], File.ReadAllLines(_path));
        Assert.Equal([new Promise("start", "--wait"), new Promise("stop")], baseline.MissingFrom(present));
    }
}
