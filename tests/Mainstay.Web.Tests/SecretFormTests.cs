using Bunit;
using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

/// <summary>A form says who can read a value, and offers to keep it as a secret.</summary>
public sealed class SecretFormTests : RenderingTests
{
    [Fact]
    public async Task The_form_of_a_resource_says_who_can_read_its_parameters()
    {
        await BeginAsync();

        var dialog = Dialog(await Editors().EditAsync(DefinitionKind.Resource, "a"));

        Assert.Contains("Viewers can read", dialog.WaitForElement("[data-readers]").TextContent);
    }

    [Theory]
    [InlineData("a", "fake")]
    [InlineData("power", "directory")]
    public async Task A_parameter_can_be_kept_as_a_secret(string id, string parameter)
    {
        await BeginAsync();
        var resource = Visitor.Feed.State.Resources.Single(one => one.Id == id);
        Assert.Contains(new Offers(Visitor).For(resource, hasFailed: false), offer => offer.Text == "Keep a value as a secret");

        var form = await Editors().KeepSecretAsync(resource);

        var preview = await Cluster.Client.PreviewAsync(form.Change(form.Initial));
        Assert.Contains($"cibsecret stash {id} {parameter}", preview.Pcs);
    }

    [Theory]
    [InlineData("hunter22", "stash pdu password")]
    [InlineData("", null)]
    public async Task A_device_by_hand_is_followed_by_the_move_of_its_password(string password, string? arguments)
    {
        await BeginAsync();
        var form = new FencingForms(Visitor.Words, Visitor.Feed.State).DeviceByHand();
        var values = form.Initial.Copy().With(("id", "pdu"), (FormValues.Parameter + "ip", "pdu"));
        values[FormValues.Parameter + "password"] = password;
        var agent = await Cluster.Client.GetAsync<AgentView>("/agents/ocf:mainstay:Dummy");
        var setting = agent.Parameters[0];
        values.Agent = agent with { Parameters = [setting with { Name = "ip" }, setting with { Name = "password", IsSecret = true }] };

        var next = form.Next!(values, Visitor.Feed.State);

        Assert.Equal(arguments, next is null ? null : string.Join(' ', next.Change(next.Initial).Steps![0].Arguments!));
    }
}
