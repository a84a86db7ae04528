using AngleSharp.Dom;
using Bunit;
using Mainstay.Web.Forms;
using Mainstay.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Radzen;

namespace Mainstay.Web.Tests;

/// <summary>Renders components for a visitor of a <see cref="FileCluster"/>.</summary>
public abstract class RenderingTests : BunitContext
{
    protected RenderingTests()
    {
        DefaultWaitTimeout = TimeSpan.FromMinutes(1);
        JSInterop.Mode = JSRuntimeMode.Loose;
        Services.AddScoped<DialogService>().AddScoped<Visitor>().AddSingleton(TimeProvider.System).AddSingleton<LiveFeeds>();
        Services.AddSingleton(_ => new HttpClient(Cluster) { BaseAddress = new Uri("http://node") });
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    private protected Visitor Visitor => Services.GetRequiredService<Visitor>();

    private protected FileCluster Cluster { get; } = new();

    private protected static IElement ApplyButton(IRenderedComponent<IComponent> part) =>
        part.WaitForElement("[data-apply] button");

    private protected void Visit(string address) =>
        Services.GetRequiredService<NavigationManager>().NavigateTo(address);

    private protected static HealthFinding Finding(string code, HealthSeverity severity, Message summary) =>
        new(code, severity, HealthArea.Cluster, summary) { Command = "mainstay health", Node = "n2" };

    private protected Editors Editors() => new(Cluster.Client, Visitor.Words, Visitor.Feed.State, Visitor.Collected);

    private protected static IElement Button(IRenderedComponent<IComponent> part, string text) =>
        part.FindAll("button").First(button => button.TextContent.Trim() == text);

    private protected static IElement Input(IRenderedComponent<IComponent> part, string label) =>
        part.Find("#" + part.FindAll("label").First(one => one.TextContent == label).GetAttribute("for"));

    private protected IRenderedComponent<ChangeDialog> Dialog(ChangeForm form) =>
        Render<ChangeDialog>(parameters => parameters.Add(one => one.Form, form).Add(one => one.Version, Visitor.Feed.State.Version));

    private protected async Task BeginAsync(Func<ClusterView, ClusterView>? change = null) =>
        await Task.WhenAll(Visitor.BeginAsync("secret"), Cluster.PublishAsync(change));
}
