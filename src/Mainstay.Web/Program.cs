using Mainstay.Platform;
using Mainstay.Web;
using Mainstay.Web.Frame;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;
using Radzen;

if (args is not [var socket, var apiSocket])
{
    Console.Error.WriteLine("mainstay-web is started by mainstay-node: open https://NODE:2224/ in a browser");
    return 1;
}

// The empty builder reads no settings: the agent's environment is not meant for this process.
var builder = WebApplication.CreateEmptyBuilder(
    new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory, WebRootPath = "wwwroot" });
builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
{
    kestrel.AddServerHeader = false;
    kestrel.ListenUnixSocket(socket);
});
builder.Logging.SetMinimumLevel(LogLevel.Warning).AddFilter("Microsoft.AspNetCore.Antiforgery", LogLevel.None)
    .AddConsole(console =>
    {
        console.LogToStandardErrorThreshold = LogLevel.Trace;
        console.QueueFullMode = Microsoft.Extensions.Logging.Console.ConsoleLoggerQueueFullMode.DropWrite;
    });
builder.Services.AddRouting().AddResponseCompression(compression => compression.MimeTypes = ["text/css", "text/javascript"]);

// A page whose browser has gone keeps its memory for three minutes, in case the browser comes back.
builder.Services.Configure<CircuitOptions>(circuits => circuits.DisconnectedCircuitMaxRetained = 10);
builder.Services.AddRazorComponents().AddInteractiveServerComponents().AddHubOptions(hub =>
{
    // A page that has lost its node must say so soon: what it shows is not true any more.
    hub.KeepAliveInterval = TimeSpan.FromSeconds(2);
    hub.MaximumReceiveMessageSize = 1 << 20;
});
builder.Services.Configure<KeyManagementOptions>(keys =>
    (keys.XmlRepository, keys.XmlEncryptor) = (new MemoryKeys(), new NullXmlEncryptor()));
builder.Services.AddScoped<DialogService, NativeDialogService>().AddScoped<TooltipService>();
builder.Services.AddScoped<Visitor>().AddSingleton(TimeProvider.System).AddSingleton<LiveFeeds>();
builder.Services.AddSingleton(_ => ApiClient.ConnectLocally(apiSocket));

await using var application = builder.Build();
application.UsePathBase("/ui").UseResponseCompression().UseStaticFiles(new StaticFileOptions
{
    OnPrepareResponse = file => file.Context.Response.Headers.CacheControl = "no-cache",
});
application.UseRouting().UseAntiforgery();
application.MapRazorComponents<Page>().AddInteractiveServerRenderMode(server => server.DisableWebSocketCompression = true);
await application.StartAsync();
Console.WriteLine("ready");
using var trimmer = new MemoryTrimmer(TimeProvider.System);

// The agent holds the other end: this process does not outlive it.
var orphaned = Task.Factory.StartNew(Console.In.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
await Task.WhenAny(orphaned, application.WaitForShutdownAsync());
return 0;
