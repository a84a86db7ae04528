using System.Text;

namespace Mainstay.CommandLine;

/// <summary>
/// Reads every command line: <c>-a</c>, <c>-ab</c>, <c>-aVALUE</c>, <c>-a VALUE</c>, <c>--name=VALUE</c>, <c>--name VALUE</c>, anywhere
/// among the operands up to <c>--</c>.
/// </summary>
public sealed class OptionReader
{
    private readonly GivenOptions _result = new();
    private readonly IReadOnlyList<Option> _known;
    private readonly IReadOnlyList<string> _args;
    private readonly OptionDialect _dialect;
    private int _next;

    private OptionReader(IReadOnlyList<Option> known, IReadOnlyList<string> args, OptionDialect dialect) =>
        (_known, _args, _dialect) = (known, args, dialect);

    /// <summary>Reads up to the end or the first mistake. Of two options with one spelling the earlier counts.</summary>
    public static GivenOptions Read(IReadOnlyList<Option> known, IReadOnlyList<string> args, OptionDialect? dialect = null) =>
        new OptionReader(known, args, dialect ?? new OptionDialect()).ReadAll();

    /// <summary>The same for a command that takes nothing but options.</summary>
    public static GivenOptions ReadWithoutOperands(IReadOnlyList<Option> known, IReadOnlyList<string> args)
    {
        var given = Read(known, args);
        if (given.Rest is [var word, ..]) given.Mistake = new OptionDialect().UnknownMistake(word, known);
        return given;
    }

    private GivenOptions ReadAll()
    {
        while (_next < _args.Count && _result.Mistake is null)
        {
            switch (_args[_next++])
            {
                case "--":
                    _result.Rest.AddRange(_args.Skip(_next));
                    return _result;
                case var word when !Ascii.IsValid(word) && PastedCharacters.RefuseDash(word) is { } refusal:
                    _result.Mistake = refusal;
                    break;
                case ['-', '-', ..] word:
                    ReadLong(word);
                    break;
                case ['-', _, ..] word when !_dialect.IsOperand(word):
                    ReadLetters(word);
                    break;
                case var _ when _dialect.EndsAtFirstOperand:
                    _result.Rest.AddRange(_args.Skip(_next - 1));
                    return _result;
                case var word:
                    _result.Rest.Add(word);
                    break;
            }
        }

        return _result;
    }

    private void ReadLong(string word)
    {
        var parts = word.Split('=', 2);
        var (typed, name) = (parts[0], parts[0][2..]);
        var option = _known.FirstOrDefault(option => option.Long.Length > 0 && _dialect.Means(name, option));
        if (option is null) _result.Mistake = _dialect.UnknownMistake(typed, _known);
        else if (parts.Length == 1) Take(option, typed);
        else if (option.Argument is null) _result.Mistake = _dialect.TakesNoValueMistake(typed);
        else _result.Add(option, parts[1]);
    }

    private void ReadLetters(string word)
    {
        for (var position = 1; position < (_dialect.JoinsLetters ? word.Length : 2); position++)
        {
            var (letter, rest) = (word[position], word[(position + 1)..]);
            if (_known.FirstOrDefault(option => option.Short == letter) is not { } option)
            {
                _result.Mistake = _dialect.UnknownMistake("-" + letter, _known);
                return;
            }

            if (option.Argument is not null && rest.Length > 0)
            {
                _result.Add(option, rest[0] == '=' && _dialect.AllowsEqualsAfterLetter ? rest[1..] : rest);
                return;
            }

            Take(option, "-" + letter);
        }
    }

    private void Take(Option option, string typed)
    {
        var isNextItsValue = option.Argument is not null && _next < _args.Count
            && (!option.IsOptional || (_dialect.TakesOptionalValueFromNextWord && !_args[_next].StartsWith('-')));
        if (isNextItsValue) _result.Add(option, _args[_next++]);
        else if (option.Argument is null || option.IsOptional) _result.Add(option, "");
        else _result.Mistake = _dialect.LacksValueMistake(typed);
    }
}
