using System.Collections;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Cli.Tests.Reference;

/// <summary>
/// The keys of corosync.conf. No table declares them, so the names come from the code that reads them. The types come
/// from the parser, and the defaults from loading a file that sets nothing optional.
/// </summary>
internal static class RingKeys
{
    private const string SmallestFile = """
        totem {
            version: 2
        }
        nodelist {
            node {
                name: node1
                nodeid: 1
                ring0_addr: 192.0.2.1
            }
        }
        quorum {
            provider: corosync_votequorum
        }
        """;

    private const string Builder = "Ring.Core/Configuration/ConfigurationBuilder";
    private const string Logging = "Ring.Core/Configuration/LoggingSettings";
    private const string Device = "Qnetd/Voting/VoterSettings";

    // Each pattern finds the keys of one section in the code that reads them.
    private static readonly (string Source, string Section, string Pattern)[] s_readers =
    [
        ("Ring.Core/Configuration", "", """(?:Text|Number|Flag|ContainsKey|TryGetValue)\("((?:totem|quorum)\.[a-z_.0]+)"[,)]"""),
        ("Ring.Core/Configuration", "totem.", """NonZero\("(\w+)","""),
        ("Ring.Core/Configuration/CorosyncConfParser", "", "\"((?:totem|system)\\.\\w+)\" when"),
        (Builder, "nodelist.node.", """prefix \+ "(?!ring")(\w+)"[,)]"""),
        (Builder + ".Knet", "totem.interface.", """prefix \+ "(\w+)"[,)]"""),
        (Logging, "logging.", """(?:Of|IsOn)\("(\w+)","""),
        (Device, "quorum.device.", """(?:Text|Number|Choice)\("([a-z_.]+)"[,)]"""),
    ];

    // The code builds these names from parts, so the patterns cannot find them.
    private static readonly string[] s_builtNames =
    [
        "totem.interface.linknumber", "totem.interface.mcastaddr", "totem.interface.bindnetaddr", "quorum.device.net.host",
        "quorum.device.heuristics.exec_NAME", "uidgid.uid", "uidgid.gid",
    ];

    /// <summary>The placeholders of the page.</summary>
    public static PageTemplate Template()
    {
        var keys = s_readers
            .SelectMany(reader => ProductSource.Find(ProductSource.Read(reader.Source), reader.Pattern)
                .Select(name => reader.Section + name.Replace("interface.0.", "interface.")))
            .Union(s_builtNames, StringComparer.Ordinal);
        var defaults = Load();
        var readers = ProductSource.Read("Ring.Core/Configuration") + ProductSource.Read(Device);
        var reload = ProductSource.Read(Builder + ".Reload");
        return new PageTemplate()
            .Declarations("key", keys.Select(key => (key, $"`{ShortName(key)}` | {TypeOf(key)}")))
            .Value("setting", path => Format(path.Split('.').Aggregate<string, object?>(defaults, Member)))
            .Value("fallback", key => Fallback(readers, key))
            .Value("needs-restart", _ => string.Join(
                '\n', ProductSource.Find(reload, "\"((?:totem|quorum)\\.\\w+)\"").Select(key => $"* `{key}`")));
    }

    private static RingConfiguration Load()
    {
        var host = new ConfigurationEnvironment
        {
            HostName = "node1",
            LocalAddresses = [IPAddress.Parse("192.0.2.1")],
            Resolve = _ => [],
            ReadKeyFile = _ => default,
        };
        var configuration = RingConfiguration.Load("corosync.conf", Encoding.UTF8.GetBytes(SmallestFile), host, out var problems);
        Assert.Empty(problems);
        return configuration!;
    }

    private static string ShortName(string key) => key[(key.LastIndexOf('.') + 1)..];

    private static string TypeOf(string key)
    {
        // The quorum device converts its own numbers, which the ring's parser keeps as text.
        var readAsNumber = $"Number(\"{key.Replace("quorum.device.", "")}\"";
        if (ProductSource.Read(Device).Contains(readAsNumber, StringComparison.Ordinal)) return "integer";

        var sections = key.Split('.')[..^1];
        var opening = string.Concat(sections.Select(section => section + " {\n"));
        var file = $"{opening}{ShortName(key)}: word\n{string.Concat(sections.Select(_ => "}\n"))}";
        var problems = CorosyncConfParser.Parse("corosync.conf", Encoding.UTF8.GetBytes(file)).Problems;
        return problems.Any(problem => problem.Message.Contains("integer", StringComparison.Ordinal)) ? "integer" : "text";
    }

    // This finds the literal that follows a key where the code reads it, as in Text("totem.link_mode", "passive").
    private static string? Fallback(string source, string key)
    {
        var literals = ProductSource.Find(source, $"""\("{Regex.Escape(key)}", ("[^"]+"|[\d_]+)[,)]""").ToList();
        return literals is [var only] ? $"`{only.Trim('"').Replace("_", "")}`" : null;
    }

    private static object? Member(object? owner, string name) => owner is IEnumerable items && name == "0"
        ? items.Cast<object>().First()
        : owner?.GetType().GetProperty(name)?.GetValue(owner);

    private static string? Format(object? value) => value switch
    {
        null => null,
        bool isOn => isOn ? "`1`" : "`0`",
        TimeSpan time => Format((long)time.TotalMilliseconds),
        _ => $"`{Convert.ToString(value, CultureInfo.InvariantCulture)}`",
    };
}
