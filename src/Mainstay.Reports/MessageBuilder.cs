using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Mainstay.Reports;

/// <summary>
/// Turns an interpolated string into a text and its arguments. The name of an argument stands where a format would:
/// <c>$"node {name:node} is lost"</c>. The name <c>_</c> marks English grammar, such as the ending of a plural.
/// </summary>
[InterpolatedStringHandler]
public readonly struct MessageBuilder(int literalLength, int formattedCount)
{
    private const string Grammar = "_";
    private const int UsualValueLength = 12;

    private readonly StringBuilder _text = new(literalLength + (formattedCount * UsualValueLength));
    private readonly List<MessageArgument> _arguments = new(formattedCount);

    /// <summary>Adds fixed words.</summary>
    public void AppendLiteral(string words) => _text.Append(words);

    /// <summary>Adds a message inside this one. A message that is null adds no words.</summary>
    public void AppendFormatted(Message? message, string format) =>
        Add(new MessageArgument(format, message?.Text ?? "", message));

    /// <summary>Adds a value that reads the same in every language.</summary>
    public void AppendFormatted<T>(T value, string format) =>
        Add(new MessageArgument(format, Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""));

    internal Message ToMessage(string code) => new(code, _text.ToString(), _arguments);

    private void Add(MessageArgument argument)
    {
        _text.Append(argument.Value);
        if (argument.Name != Grammar) _arguments.Add(argument);
    }
}
