using Mainstay.Cli.Tests.Crm;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>Programs give <c>update</c> the words of <c>create</c>.</summary>
public sealed class RepeatedCreateWordsTests : IDisposable
{
    private readonly CrmConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("resource", "ocf:heartbeat:Dummy state=71 meta priority=71 meta migration-threshold=71")]
    [InlineData("resource", "ocf:heartbeat:Dummy state=71 clone clone-max=71")]
    [InlineData("resource", "ocf:heartbeat:Dummy clone copies clone-max=71 meta priority=71")]
    [InlineData("resource", "ocf:heartbeat:Dummy clone meta clone-max=71 --future")]
    [InlineData("resource", "ocf:heartbeat:Dummy meta priority=71 promotable clone-max=71 --force")]
    [InlineData("resource", "ocf:heartbeat:Dummy state=71 group all --future")]
    [InlineData("resource", "ocf:heartbeat:Dummy meta priority=71 bundle box")]
    [InlineData("stonith", "fence_dummy pcmk_delay_max=71 --force")]
    public void Each_value_changes_where_create_has_put_it(string kind, string words)
    {
        _console.Do("pcs resource bundle create box container podman image=i network control-port=3121");
        _console.Do($"pcs {kind} create a {words}");
        var created = _console.Configuration.ToString();
        _console.Do($"pcs {kind} update a {words.Replace("71", "72")}");
        Assert.Equal(created.Replace("71", "72"), _console.Configuration.ToString());
    }

    [Theory]
    [InlineData("Dummy", 0)]
    [InlineData("ocf::heartbeat:Dummy", 0)]
    [InlineData("ocf:pacemaker:Dummy", 1)]
    [InlineData("state", 1)]
    [InlineData("clone", 1)]
    [InlineData("group other", 1)]
    public void A_word_without_a_value_must_be_true_of_the_resource(string words, int status)
    {
        _console.Do("pcs resource create a ocf:heartbeat:Dummy --group all");
        Assert.Equal(status, _console.Run($"pcs resource update a {words} meta priority=1"));
    }
}
