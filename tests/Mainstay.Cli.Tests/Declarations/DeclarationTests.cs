using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Declarations;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Tests.Declarations;

public sealed class DeclarationTests
{
    [Fact]
    public void Every_command_is_described_and_has_an_example() => Declared.AssertNone(
        from command in Declared.All
        let texts = command.Options.Select(option => option.Description).Append(command.Description)
        where command.Summary is "" or [.., '.']
            || command.Examples.Count == 0
            || texts.Any(text => text.Length == 0 || text.Count('`') % 2 != 0)
        select command.Name);

    [Fact]
    public void No_command_is_declared_twice() => Declared.AssertNone(
        Declared.All.Where(command => command is not NativeCommand)
            .CountBy(command => command.Name)
            .Where(count => count.Value > 1)
            .Select(count => count.Key));

    [Fact]
    public void Every_example_of_the_pcs_grammar_names_its_command_with_valid_options()
    {
        foreach (var command in Declared.Pcs)
        {
            foreach (var example in command.Examples)
            {
                var line = PcsOptions.Parse(Declared.Split(example.Line));
                Assert.Equal(command.Name, PcsCommandTable.Find(line.Words)?.Name);
                line.CheckAgainst(command.Options.Select(option => option.Name));
            }
        }
    }

    [Fact]
    public void Every_other_example_names_its_command_with_options_that_its_help_lists() => Declared.AssertNone(
        from command in ProgramTable.All
        let known = Declared.OptionsIn(OptionsText(command))
        from example in command.Examples
        let unknown = known.Count == 0 ? [] : Declared.OptionsIn(example.Line).Except(known)
        where !command.Matches(Declared.Split(example.Line)) || unknown.Any()
        select example.Line);

    [Fact]
    public void The_parser_reads_every_declared_option_with_its_value()
    {
        // The commands for volumes have options of their own.
        var uses =
            from command in Declared.Pcs
            from option in command.Options.Concat(CommonOptions.Everywhere)
            from spelling in option.Spellings
            select (command.Name.Split(' ')[0], option, spelling);
        foreach (var (word, option, spelling) in uses.Distinct())
        {
            var line = PcsOptions.Parse([word, spelling, "word"]);
            var takesNextWord = option is { Argument: not null, IsValueOptional: false };
            Assert.True(line[option.Name] == (takesNextWord ? "word" : ""), option.Synopsis);
        }
    }

    [Fact]
    public void A_synopsis_names_only_options_that_the_command_takes() => Declared.AssertNone(
        from command in Declared.All
        let known = command.Options.Concat(CommonOptions.Everywhere).SelectMany(option => option.Spellings)
        from option in Declared.OptionsIn(command.Usage).Except(known)
        select $"{command.Name}: {option}");

    [Fact]
    public void Every_word_of_mainstay_is_declared_with_the_options_of_its_tool()
    {
        Assert.Equal(
            ToolRegistry.Words.Select(entry => entry.Word).Order(StringComparer.Ordinal),
            ProgramTable.All.OfType<OwnCommand>().Select(command => command.Pattern[0][0])
                .Distinct().Order(StringComparer.Ordinal));
        foreach (var (word, _) in ToolRegistry.Words)
        {
            var group = ProgramTable.Group(word);
            if (group is [{ PassesArgumentsOn: true }]) continue;
            using var usage = new StringWriter();
            var context = Declared.Context("mainstay", usage);
            ToolRegistry.FindWord(word)!.Run(context, word == "check" ? ["resilience", "--help"] : ["--help"]);

            var declared = group.SelectMany(command => command.Options).SelectMany(option => option.Spellings);
            Assert.Equal(
                Declared.OptionsIn(usage.ToString()).Except(["--help"]),
                declared.Distinct().Order(StringComparer.Ordinal));
        }
    }

    [Fact]
    public void A_viewer_runs_only_commands_that_read() => Declared.AssertNone(
        from command in Declared.All
        where command is { Permission: CommandPermission.Read, Effect: not CommandEffect.Reads }
        select command.Name);

    [Fact]
    public void Every_edit_has_a_dry_run() => Declared.AssertNone(
        from command in Declared.Pcs
        where command.IsEdit && command.Options.All(option => option.Name != "dry-run")
        select command.Name);

    // The API runs a command by its first spelling.
    [Fact]
    public void Spellings_of_one_command_are_synonyms() => Declared.AssertNone(
        from command in Declared.All
        from spellings in command.Pattern
        where spellings.Select(word => word.Replace("remove", "delete").Replace('_', '-')).Distinct().Count() > 1
        select command.Words);

    [Theory]
    [InlineData("booth ticket revoke shop")]
    [InlineData("booth ticket unstandby shop")]
    [InlineData("booth stop")]
    [InlineData("qdevice destroy net")]
    [InlineData("qdevice net-client setup")]
    [InlineData("resource debug-monitor web")]
    [InlineData("constraint order show")]
    public void A_step_runs_the_verb_that_it_names(string line) =>
        Assert.Equal(["--", .. line.Split(' ')], StepLines.Words(CommandCatalog.Resolve(ChangeStep.Of(line))));

    [Theory]
    [InlineData("resource move web", true, false)]
    [InlineData("resource relocate run", true, false)]
    [InlineData("resource relocate clear", true, false)]
    [InlineData("resource restart web", false, false)]
    [InlineData("resource delete web", true, false)]
    [InlineData("stonith delete pdu", true, false)]
    [InlineData("resource ban web", true, true)]
    [InlineData("cluster node rename-cib a b", false, false)]
    public void The_effect_decides_how_a_step_is_run(string line, bool needsVersion, bool isDraftable)
    {
        var step = CommandCatalog.Resolve(ChangeStep.Of(line));

        Assert.Equal((needsVersion, isDraftable), (step.NeedsVersion, step.IsDraftable));
    }

    [Theory]
    [InlineData("cluster standby node1", "node standby", ApiScopes.Operate)]
    [InlineData("resource show web", "resource config", ApiScopes.Configure)]
    [InlineData("resource failcount reset web", "resource cleanup", ApiScopes.Operate)]
    public void An_old_form_needs_the_scope_of_the_command_that_runs(string line, string command, string scope)
    {
        var step = CommandCatalog.Resolve(ChangeStep.Of(line));

        Assert.Equal((command, scope, "old-pcs-syntax"), (step.Name, step.Command.Scope, Assert.Single(step.Hints).Code));
    }

    [Theory]
    [InlineData("cluster edit")]
    [InlineData("client local-auth")]
    [InlineData("apply shop.crm")]
    [InlineData("api token list")]
    [InlineData("crm_shadow")]
    public void The_api_refuses_a_local_command(string line) => Assert.Equal(
        "command-unknown", Assert.Throws<ApiException>(() => CommandCatalog.Resolve(ChangeStep.Of(line))).Problem.Code);

    private static string OptionsText(CommandDeclaration command) => command is NativeCommand { HelpOption: { } help }
        ? Declared.Run(command.Name, [help]).Text
        : string.Join(' ', command.Options.SelectMany(option => option.Spellings));
}
