using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class DatabaseRightsTests : IDisposable
{
    private readonly ApiConsole _api = new() { Scopes = ApiScopes.Of("operator") };

    public void Dispose() => _api.Dispose();

    /// <summary>The plan of a new database reads files on the hosts.</summary>
    [Fact]
    public void An_operator_cannot_preview_an_adoption()
    {
        var step = ChangeStep.Of("database create", "shop").With("from", "n1").With("address", "192.0.2.10");

        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Preview(new() { Steps = [step] })).Problem.Code);
    }

    [Theory]
    [InlineData("database rebuild")]
    [InlineData("database promote")]
    public void An_operator_cannot_decide_about_data(string command)
    {
        var change = new ChangeRequest { Version = "*", Steps = [ChangeStep.Of(command, "shop", "n2").With("yes")] };

        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Code);
    }
}
