using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>Signing in at a real provider.</summary>
[Collection("demo")]
public sealed class OpenIdTests(Demo demo) : IAsyncLifetime
{
    private readonly Provider _provider = new();

    public async ValueTask InitializeAsync() => await demo.ResetAsync();

    public ValueTask DisposeAsync() => _provider.DisposeAsync();

    [Fact]
    public async Task A_group_of_the_provider_gives_its_role_and_access_control_lists_refuse_at_once()
    {
        await _provider.StartAsync(demo.AddressOf("node3"));
        var admin = await demo.SignInAsync("node2");
        await admin.VisitAsync("access");
        await admin.GetByText("Settings of the provider").ClickAsync();
        await admin.Field("Issuer *").FillAsync(_provider.Settings.Issuer);
        await admin.Field("Client ID *").FillAsync(_provider.Settings.ClientId);
        await admin.Field("Client secret").FillAsync(_provider.Settings.ClientSecret!);
        await admin.PressAsync("Check and save");
        await Expect(admin.GetByRole(AriaRole.Alert)).ToContainTextAsync("certificate");
        await admin.Field("Certificate authority").FillAsync(_provider.Settings.Authority!);
        await admin.PressAsync("Check and save");
        await Expect(admin.GetByText("People can sign in at")).ToBeVisibleAsync();
        await demo.Api().PostAsync<RoleView, SharedChange>("/roles", new("openid:ops", "operator"));

        var bob = await demo.OpenAsync();
        await _provider.SignInAsync(bob, "bob");
        await Expect(bob.GetByRole(AriaRole.Alert)).ToContainTextAsync("None of your groups has a role");
        await bob.CheckAsync();

        var ann = await demo.OpenAsync();
        await _provider.SignInAsync(ann, "ann");
        await ann.UntilLiveAsync();
        await Expect(ann.Locator("header")).ToContainTextAsync("openid:ann (operator)");
        await Expect(ann.Locator("[data-cell='web/node1']")).ToBeVisibleAsync();

        await demo.RunAsync("acl enable");
        await Expect(ann.Locator("[data-code=acl-denied]").First).ToBeVisibleAsync();
        await Expect(ann.Locator("header")).ToContainTextAsync("unknown");
        await Expect(ann.Locator("[data-cell]")).ToHaveCountAsync(0);
        await ann.CheckBothWidthsAsync("9-no-right");
        await demo.RunAsync("acl disable");
        await Expect(ann.Locator("[data-cell='web/node1']")).ToBeVisibleAsync();

        await admin.PressAsync("Remove the provider");
        await admin.ApplyButton().ClickAsync();
        await Expect(ann).ToHaveURLAsync(new Regex("/sign-in"));
        await Expect(ann.GetByText("Sign in with OpenID Connect")).ToHaveCountAsync(0);
    }
}
