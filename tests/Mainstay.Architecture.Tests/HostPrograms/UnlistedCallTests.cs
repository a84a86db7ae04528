using Mainstay.Testing;
using Microsoft.CodeAnalysis.CSharp;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>Planted calls show that the check finds what the reference does not list.</summary>
[Suite(Suite.Long)]
public sealed class UnlistedCallTests
{
    private readonly ProgramList _list = new(SourceTree.Lines(ProgramList.Page));

    [Theory]
    [InlineData("""Run("find", text, "-type", "f,d");""", "uses 'find -type f,d'")]
    [InlineData("""Run("lsfd", "--json");""", "| `lsfd` | PACKAGE VERSION | `--json` |")]
    [InlineData("""Control(text == "" ? "start" : "freeze");""", "uses 'systemctl freeze'")]
    [InlineData("""List<string> words = ["show"]; words.Add("-P"); Control([.. words]);""", "uses 'systemctl -P'")]
    [InlineData("""Run("setsid", "env", "A=b", "mv", "--exchange");""", "uses 'mv --exchange'")]
    [InlineData("""Shell($"cd {text}; systemd-run --same-dir true");""", "uses 'systemd-run --same-dir'")]
    [InlineData("""const string Copy = "cp --debug"; Shell($"if a=$({Copy} b c); then :; fi");""", "uses 'cp --debug'")]
    [InlineData("""Shell($"true || {{ cp --debug {text}; }}");""", "uses 'cp --debug'")]
    [InlineData("""OwnCalls.Run.With("journalctl -o short-delta");""", "uses 'journalctl -o short-delta'")]
    public void A_call_in_the_code_is_reported(string statement, string advice)
    {
        var finding = Assert.Single(_list.Missing(Search(statement).Calls));

        Assert.StartsWith("src/Planted.cs:", finding, StringComparison.Ordinal);
        Assert.Contains(advice, finding, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a.service", "[Service]\nExecStop=-/usr/bin/timeout 2 sh -c 'cp --debug a b'\n")]
    [InlineData("a.spec", "Name: a\n%post\n\ncp --debug a b\n%files\n/a\n")]
    [InlineData("postinst", "#!/bin/sh\ncopy() { cp \\\n --debug a b; }\ncase $1 in\na | b) copy ;;\nesac\n")]
    [InlineData("prerm", "#!/bin/sh\ncat <<END\nit's text\nEND\n# it's a comment\ntrap 'cp --debug a b 2>&1' EXIT\n")]
    [InlineData("rotation", "/a.log {\n daily\n postrotate\n find / -exec cp --debug {} +\n endscript\n}\n")]
    public void A_call_in_the_package_is_reported(string file, string text)
    {
        var finder = Search("");
        finder.AddFile(file, text);

        Assert.StartsWith($"{file} uses 'cp --debug'", Assert.Single(_list.Missing(finder.Calls)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_script_that_cannot_be_read_is_not_passed_over() =>
        Assert.Contains(Search("Shell(text.ToLower());").Calls, call => call.Program == TextTracer.Unknown);

    private static CallFinder Search(string statement)
    {
        var source = $$"""
            using System.Collections.Generic;
            using System.Diagnostics;
            class Planted
            {
                void Run(string program, params string[] words) => Process.Start(new ProcessStartInfo(program, words));
                void Control(params string[] words) => Run("systemctl", ["--quiet", .. words]);
                void Shell(string script) => Run("sh", "-c", script);
                void Work(string text) { Shell("true"); {{statement}} }
            }
            """;
        var file = CSharpSyntaxTree.ParseText(source, path: "src/Planted.cs");
        return new CallFinder(ProductCode.Compilation.RemoveAllSyntaxTrees().AddSyntaxTrees(file));
    }
}
