using Microsoft.Playwright;

namespace Mainstay.Web.Bench;

/// <summary>The steps that both benchmarks take in a browser.</summary>
internal static class Visit
{
    /// <summary>Opens a browser with an empty cache, and signs in.</summary>
    public static async Task<IPage> SignInAsync(IBrowser browser, DemoCluster cluster)
    {
        var context = await browser.NewContextAsync(new() { IgnoreHTTPSErrors = true });
        await context.AddInitScriptAsync(Probe.Script);
        var page = await context.NewPageAsync();
        await page.GotoAsync(cluster.SignInAddress);
        await page.Locator("#token").PressAsync("Enter");
        await page.Locator("[data-live]").WaitForAsync();
        return page;
    }
}
