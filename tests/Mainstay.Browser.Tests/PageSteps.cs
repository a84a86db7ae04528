using System.Text.RegularExpressions;
using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;

namespace Mainstay.Browser.Tests;

/// <summary>What a person does, by the names that a screen reader would say.</summary>
internal static class PageSteps
{
    public static async Task<IPage> SignInAsync(this IPage page)
    {
        await page.Locator("#token").PressAsync("Enter");
        await page.UntilLiveAsync();
        return page;
    }

    public static Task UntilLiveAsync(this IPage page) => Expect(page.Locator("[data-live]")).ToBeVisibleAsync();

    public static async Task VisitAsync(this IPage page, string path)
    {
        if (!await page.Locator("nav[aria-label]").First.IsVisibleAsync()) await page.Locator("[data-menu]").ClickAsync();
        var closedGroup = page.Locator($"nav details:not([open]):has(a[href='{path}']) summary");
        if (await closedGroup.CountAsync() > 0) await closedGroup.ClickAsync();
        await page.Locator($"nav a[href='{path}']").ClickAsync();
        await Expect(page.Locator($"nav a[href='{path}']")).ToHaveAttributeAsync("aria-current", "page");

        // Just after signing in, a link can still load the whole page. Its buttons then do nothing until it has connected again.
        await page.UntilLiveAsync();
    }

    public static ILocator Button(this IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public static Task PressAsync(this IPage page, string button) => page.Button(button).Last.ClickAsync();

    /// <summary>The button that carries out the act of a dialog.</summary>
    public static ILocator ApplyButton(this IPage page) => page.Locator("[data-apply] button");

    public static ILocator Modal(this IPage page) => page.GetByRole(AriaRole.Dialog);

    public static ILocator Field(this IPage page, string label) => page.GetByLabel(label, new() { Exact = true }).Last;

    public static ILocator Entry(this IPage page, string name) => page.GetByRole(AriaRole.Group, new() { Name = name, Exact = true });

    public static Task OpenTabAsync(this IPage page, string name) => page.GetByRole(AriaRole.Tab, new() { Name = name, Exact = true }).Last.ClickAsync();

    /// <summary>One of the overview's three questions: <c>running</c>, <c>resilience</c> or <c>lately</c>.</summary>
    public static ILocator Answer(this IPage page, string question) => page.Locator($"[data-question={question}] .verdict");

    /// <summary>Checks and photographs the page in a wide window and in that of a phone.</summary>
    public static async Task CheckBothWidthsAsync(this IPage page, string name)
    {
        foreach (var (width, height) in new[] { (390, 844), (1400, 900) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.ShootAsync($"{name}-{width}");
            await page.CheckAsync();
        }
    }

    /// <summary>A page that was left open must say the same as a new one. Durations go on growing, so numbers do not count.</summary>
    public static async Task RequireSameAsNewPageAsync(this IPage page)
    {
        var fresh = await page.Context.NewPageAsync();
        await fresh.SetViewportSizeAsync(page.ViewportSize!.Width, page.ViewportSize.Height);
        await fresh.GotoAsync(page.Url);
        await fresh.UntilLiveAsync();

        // The cluster may still be at work, so the pages get time to agree.
        using var limit = new CancellationTokenSource(Demo.Patience);
        string[] texts;
        do
        {
            texts = await Task.WhenAll(TextOf(page), TextOf(fresh));
        }
        while (texts[0] != texts[1] && !limit.IsCancellationRequested);

        await fresh.CloseAsync();
        Assert.Equal(texts[1], texts[0]);

        static async Task<string> TextOf(IPage one) => Regex.Replace(await one.Locator("main").InnerTextAsync(), @"\b\d[\d.]*\b", "N");
    }

    /// <summary>Applies what is previewed, and closes the dialog.</summary>
    public static async Task ApplyAsync(this IPage page)
    {
        await page.ApplyButton().ClickAsync();
        await Expect(page.Modal().Locator("[data-task=succeeded]")).ToBeVisibleAsync();
        await page.CloseDialogAsync();
    }

    /// <summary>The component begins to listen for the key a moment after it has opened.</summary>
    public static async Task PressEscapeAsync(this IPage page)
    {
        using var limit = new CancellationTokenSource(Demo.Patience);
        while (await page.Modal().CountAsync() > 0 && !limit.IsCancellationRequested) await page.Keyboard.PressAsync("Escape");
        await Expect(page.Modal()).ToHaveCountAsync(0);
    }

    public static async Task CloseDialogAsync(this IPage page)
    {
        await page.PressAsync("Close");
        await Expect(page.Modal()).ToHaveCountAsync(0);
    }

    /// <summary>WCAG 2.2 AA as far as axe can tell, and nothing wider than the window.</summary>
    public static async Task CheckAsync(this IPage page)
    {
        await page.EvaluateAsync("Promise.allSettled(document.getAnimations().map(one => one.finished))");
        var result = await page.RunAxe(new AxeRunOptions { RunOnly = new() { Type = "tag", Values = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"] } });
        Assert.True(result.Violations.Length == 0, string.Join('\n', result.Violations.Select(one => $"{page.Url}: {one.Help}: {one.Nodes[0].Html} {one.Nodes[0].Any.FirstOrDefault()?.Message}")));
        Assert.NotEmpty(result.Passes);
        Assert.True(await page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"), $"{page.Url} is wider than the window");
    }

    /// <summary>The pictures of the README, where MAINSTAY_SCREENSHOTS names a folder.</summary>
    public static async Task ShootAsync(this IPage page, string name)
    {
        if (Environment.GetEnvironmentVariable("MAINSTAY_SCREENSHOTS") is not { } folder) return;
        await page.EvaluateAsync("document.fonts.ready");
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, name + ".png"), Animations = ScreenshotAnimations.Disabled });
    }
}
