using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Mainstay.Reports;

/// <summary>
/// A text for people that a program can also read. Programs and translations use the code and the arguments, so the
/// English text can be reworded freely.
/// </summary>
/// <param name="Code">What the message means, such as <c>node-not-found</c>.</param>
/// <param name="Text">The message in English.</param>
/// <param name="Arguments">The values that the text names.</param>
public sealed record Message(
    [property: Description("What the message means, such as 'node-not-found'.")] string Code,
    [property: Description("The message in English.")] string Text,
    [property: Description("The values that the text names.")] IReadOnlyList<MessageArgument> Arguments)
{
    /// <summary>The code of a text that comes from outside Mainstay and is never translated.</summary>
    public const string VerbatimCode = "verbatim";

    /// <summary>A message with arguments: <c>Message.Of("node-lost", $"node {name:node} is lost")</c>.</summary>
    public static Message Of(string code, MessageBuilder text) => text.ToMessage(code);

    /// <summary>A message without arguments.</summary>
    public static Message Of(string code, [ConstantExpected] string text) => new(code, text, []);

    /// <summary>A text from outside Mainstay, such as a name, an agent's output or an error of the kernel.</summary>
    public static Message Verbatim(string text) => new(VerbatimCode, text, []);

    /// <summary>Several messages as one. Each language joins them with its own punctuation.</summary>
    public static Message Join(ListStyle style, IEnumerable<Message> items)
    {
        List<MessageArgument> arguments = [.. items.Select(item => new MessageArgument("item", item.Text, item))];
        var text = new StringBuilder();
        for (var index = 0; index < arguments.Count; index++)
        {
            if (index > 0)
            {
                var isLast = index == arguments.Count - 1;
                text.Append(isLast ? style.LastSeparator : style.Separator);
            }

            text.Append(arguments[index].Value);
        }

        return new Message(style.Code, text.ToString(), arguments);
    }

    /// <summary>Several names as one message.</summary>
    public static Message Join(ListStyle style, IEnumerable<string> names) => Join(style, names.Select(Verbatim));

    /// <summary>The value of an argument, or null if the message has none of that name.</summary>
    public string? ValueOf(string name) => Arguments.FirstOrDefault(argument => argument.Name == name)?.Value;

    /// <summary>The same message, followed by advice. A translation shows the argument <c>advice</c> without naming it.</summary>
    public Message WithAdvice(Message advice) =>
        new(Code, $"{Text.TrimEnd('.')}; {advice.Text}", [.. Arguments, new MessageArgument("advice", advice.Text, advice)]);

    /// <summary>Two messages are equal if they have the same code and read the same.</summary>
    public bool Equals(Message? other) => other is not null && Code == other.Code && Text == other.Text;

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        // The framework's hash of a string differs in every process, which a core must not depend on.
        var hash = 0;
        foreach (var character in Text)
        {
            hash = unchecked((hash * 31) + character);
        }

        return hash;
    }

    /// <summary>The English text.</summary>
    public override string ToString() => Text;
}
