using Bunit;
using Mainstay.Web.Forms;
using Mainstay.Web.Parts;

namespace Mainstay.Web.Tests;

public sealed class NotificationPanelTests : RenderingTests
{
    [Fact]
    public async Task A_failed_delivery_is_shown_as_text_beside_the_buttons_of_its_destination()
    {
        var failure = new FailedDelivery("n2", 1, 2, Message.Verbatim(FileCluster.Markup));
        IReadOnlyList<DestinationView> views = [new("chat", DestinationKind.Slack, "chat.invalid", Waiting: 3) { Failure = failure }];
        Cluster.Answers["notifications"] = ContractJson.Write(views);
        await BeginAsync();

        var panel = Render<NotificationPanel>();

        panel.WaitForAssertion(() => Assert.Contains("Messages that wait: 3", panel.Find("tbody").TextContent));
        Assert.Contains(FileCluster.Markup, panel.Find("tbody").TextContent);
        Assert.Equal(["Send a test: chat", "Delete: chat"], panel.FindAll("tbody button").Select(button => button.GetAttribute("aria-label")));
    }

    [Theory]
    [InlineData("mail", "notify add mail to=a@example.com server=mail.invalid user=joe 'password=******'")]
    [InlineData("dingtalk", "notify add dingtalk 'url=******' 'secret=******'")]
    [InlineData("heartbeat", "notify add heartbeat 'url=******'")]
    public async Task The_form_sends_only_the_fields_of_its_kind_and_its_preview_hides_the_secrets(string kind, string command)
    {
        var form = NotificationForms.Add(new Words("en"));
        var values = form.Initial.Copy().With(
            ("kind", kind), ("to", "a@example.com"), ("server", "mail.invalid"), ("user", "joe"), ("password", "PLANTED"),
            ("url", "https://chat.invalid/PLANTED"), ("secret", "PLANTED"));

        var preview = await Cluster.Client.PreviewAsync(form.Change(values));

        Assert.EndsWith(command + "\n", preview.Pcs);
        Assert.DoesNotContain("PLANTED", ContractJson.Write(preview));
    }
}
