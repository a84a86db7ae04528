using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Rules;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>
/// What <c>--output-format=cmd</c> prints goes through a real shell and gives the same configuration back.
/// </summary>
public sealed class PrintedCommandsTests
{
    private const string Dummy = "ocf:heartbeat:Dummy";

    private static readonly string[] s_pieces =
    [
        "'", "\"", " ", "  ", "\\", "$HOME", "`x`", "$(x)", "*", "?", "~", "#", ";", "&", "|", "<", ">", "(", ")", "=",
        "%", ",", "!",
        "{a,b}", "-", "--force", "\n", "\t", "\r", "\\\n", "数据", "é", "a", "0", "and", "or", "string", "date", "eq",
        "defined",
        "meta", "op", "rule", "options", "role=x", "&amp;",
    ];

    private static readonly string[] s_listings =
    [
        "resource config", "stonith config", "constraint config", "tag config", "alert config", "property config",
        "resource defaults", "resource op defaults", "node attribute", "node utilization",
    ];

    public static TheoryData<int> Seeds { get; } = [.. Enumerable.Range(1, 30)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Suite(Suite.Long)]
    public void Hostile_values_come_back(int seed)
    {
        using var original = new PcsConsole();
        var random = new Random(seed);
        foreach (var line in Lines(() => Hostile(random))) Run(original, ["--force", "--", .. line]);

        using var copy = new PcsConsole();
        foreach (var line in ThroughShell(string.Concat(s_listings.Select(listing => Print(original, listing)))))
        {
            Run(copy, line);
        }

        Assert.Equal(Facts(original.Configuration), Facts(copy.Configuration));
    }

    [Fact]
    public void The_setup_of_a_ring_comes_back()
    {
        var random = new Random(1);
        var accepted = 0;
        for (var round = 0; round < 100; round++)
        {
            using var console = new PcsConsole();
            var original = Path.Combine(console.Folder, "original.conf");
            var copy = Path.Combine(console.Folder, "copy.conf");
            string[] setup =
            [
                "cluster", "setup", Name(), Name(), "addr=192.0.2.1",
                "transport", "knet", "compression", "model=" + Name(),
            ];

            // Many of these values cannot stand in corosync.conf, so the setup refuses them.
            if (console.Run(["--corosync_conf", original, "--no-cluster-uuid", "--", .. setup]) != 0) continue;
            accepted++;
            var script = Print(console, $"cluster config --corosync_conf {original}");
            Run(console, ["--corosync_conf", copy, .. Assert.Single(ThroughShell(script))]);
            Assert.Equal(File.ReadAllText(original), File.ReadAllText(copy));
        }

        Assert.True(accepted >= 10, $"only {accepted} setups were accepted");

        // corosync.conf drops blanks around a value, and the printed setup has no "--" for a name with a leading dash.
        string Name() => $"a{Hostile(random)}z";
    }

    [Fact]
    public void A_rule_keeps_every_name_and_value()
    {
        var random = new Random(1);
        for (var round = 0; round < 2000; round++)
        {
            var name = Hostile(random);
            var value = Hostile(random);
            var test = new XElement(
                "expression",
                new XAttribute("attribute", name),
                new XAttribute("operation", round % 2 == 0 ? "gt" : "eq"),
                round % 3 == 0 ? new XAttribute("type", "string") : null,
                new XAttribute("value", value));

            var parsed = RuleParser.Parse([RuleText.Expression(new XElement("rule", test, new XElement(test)))]);

            var expected =
                new AttributeTest(name, (string)test.Attribute("operation")!, (string?)test.Attribute("type"), value);
            Assert.Equal([expected, expected], Assert.IsType<RuleGroup>(parsed).Parts);
        }
    }

    [Fact]
    public void A_listing_never_shows_two_values_alike()
    {
        var random = new Random(1);
        var values = Enumerable.Range(0, 5000).Select(_ => Hostile(random)).Distinct(StringComparer.Ordinal).ToList();

        var shown = values.ConvertAll(value => ListedAttributes.Words([new("name", value)]));

        Assert.Distinct(shown, StringComparer.Ordinal);
        Assert.DoesNotContain(shown, text => text.Contains('\n', StringComparison.Ordinal));
    }

    private static string Hostile(Random random) => string.Concat(random.GetItems(s_pieces, random.Next(1, 5)));

    private static List<string[]> Lines(Func<string> value) =>
    [
        ["resource", "create", "a", Dummy, "state=" + value(), "op", "monitor", "interval=5s",
            "description=" + value(), "meta", "note=" + value()],
        ["resource", "create", "b", Dummy, "state=" + value()],
        ["resource", "create", "c", Dummy, "clone", "note=" + value()],
        ["resource", "group", "add", "g", "b"],
        ["resource", "meta", "g", "note=" + value(), "-dash=" + value()],
        ["resource", "utilization", "a", "-cpu=2"],
        ["resource", "description", "a", value()],
        ["resource", "description", "g", "-" + value()],
        ["resource", "bundle", "create", "box", "container", "podman", "image=" + value(), "options=" + value(),
            "meta", "note=" + value()],
        ["stonith", "create", "f", "fence_test", "ip=" + value()],
        ["stonith", "level", "add", "1", "attrib%rack=" + value(), "f"],
        ["stonith", "level", "add", "2", "regexp%n" + Escaped(value()), "f"],
        ["constraint", "location", "a", "rule", "score=5",
            $"{RuleText.Quote("x" + value().Replace('=', '_'))} eq {RuleText.Quote(value() + " ")}"],
        ["constraint", "location", "add", "pattern", "regexp%a" + Escaped(value()), "node1", "score=-5"],
        ["constraint", "colocation", "add", "a", "with", "g", "node-attribute=" + value()],
        ["constraint", "order", "stop", "a", "then", "start", "g", "symmetrical=0"],
        ["constraint", "ticket", "add", value(), "a"],
        ["constraint", "ticket", "set", "g", "setoptions", "ticket=" + value()],
        ["tag", "create", "t", "a", "g"],
        ["alert", "create", "id=mail", "path=/" + value(), "description=" + value(), "options", "to=" + value(),
            "meta", "note=" + value()],
        ["alert", "recipient", "add", "mail", "value=" + value(), "options", "to=" + value()],
        ["property", "set", "note=" + value()],
        ["resource", "defaults", "update", "note=" + value()],
        ["resource", "op", "defaults", "set", "create", "meta", "note=" + value(), "rule",
            "site eq " + RuleText.Quote(value() + " ")],
        ["node", "attribute", "node1", "note=" + value(), "-dash=" + value()],
        ["node", "utilization", "node2", "cpu=4"],
    ];

    /// <summary>A pattern must be a regular expression.</summary>
    private static string Escaped(string text) => Regex.Replace(text, @"[\\$*?|(){}]", @"\$0");

    private static void Run(PcsConsole console, string[] line) =>
        Assert.True(console.Run(line) == 0, $"{string.Join(' ', line)}: {console.Error}");

    private static string Print(PcsConsole console, string listing)
    {
        Run(console, [.. listing.Split(' '), "--output-format=cmd"]);
        Assert.Equal("", console.Error);
        Assert.NotEqual("", console.Output);
        return console.Output;
    }

    /// <summary>The arguments that <c>pcs</c> gets when a shell runs the script.</summary>
    private static List<string[]> ThroughShell(string script)
    {
        const string Recorder = "pcs() { printf '%s\\000' \"$@\"; printf '\\001'; }\n";
        using var shell = Process.Start(
            new ProcessStartInfo("/bin/sh", ["-ec", Recorder + script]) { RedirectStandardOutput = true, UseShellExecute = false })!;
        var output = shell.StandardOutput.ReadToEnd();
        shell.WaitForExit();
        Assert.Equal(0, shell.ExitCode);
        return [.. output.Split('\u0001')[..^1].Select(call => call.Split('\0')[..^1])];
    }

    /// <summary>Each element with its attributes and its parent, in an order of their own.</summary>
    private static List<string> Facts(XElement configuration) =>
    [
        .. configuration.Descendants()
            .Select(element => $"{element.Parent!.Attribute("id")} {element.Name} {string.Join(' ', Sorted(element))}")
            .Order(StringComparer.Ordinal),
    ];

    private static IEnumerable<XAttribute> Sorted(XElement element) =>
        element.Attributes().OrderBy(attribute => attribute.Name.LocalName, StringComparer.Ordinal);
}
