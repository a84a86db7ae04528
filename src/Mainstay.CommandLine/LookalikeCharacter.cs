using System.Globalization;

namespace Mainstay.CommandLine;

/// <summary>How a character deceives the reader.</summary>
public enum LookalikeKind
{
    /// <summary>It looks like a quote.</summary>
    Quote,

    /// <summary>It looks like a hyphen.</summary>
    Dash,

    /// <summary>It looks like a blank.</summary>
    Space,

    /// <summary>It cannot be seen.</summary>
    Invisible,

    /// <summary>It looks like another ASCII character.</summary>
    Other,
}

/// <summary>A character that blog software and input methods put in the place of an ASCII character.</summary>
/// <param name="Character">The character.</param>
/// <param name="Kind">How it deceives.</param>
/// <param name="Name">What people call it.</param>
/// <param name="Plain">The character that was meant; empty for an invisible one.</param>
public sealed record LookalikeCharacter(char Character, LookalikeKind Kind, Message Name, string Plain)
{
    private const int FullWidthOffset = 0xfee0;

    /// <summary>The code point, such as U+201D.</summary>
    public string CodePoint => "U+" + ((int)Character).ToString("X4", CultureInfo.InvariantCulture);

    /// <summary>What the user should do about it.</summary>
    public Message Remedy => Kind switch
    {
        LookalikeKind.Invisible => Message.Of("pasted-delete-it", "delete it"),
        LookalikeKind.Space => Message.Of("pasted-type-blank", "type a plain space in its place"),
        _ => Message.Of("pasted-type-plain", $"type {Plain:plain} in its place"),
    };

    /// <summary>Describes a character; null if it resembles no ASCII character.</summary>
    public static LookalikeCharacter? Of(char character)
    {
        return character switch
        {
            >= '\u2018' and <= '\u201b' =>
                Is(LookalikeKind.Quote, Message.Of("character-curly-quote", "a curly quote"), "'"),
            >= '\u201c' and <= '\u201f' =>
                Is(LookalikeKind.Quote, Message.Of("character-curly-quote", "a curly quote"), "\""),
            '\u2032' => Is(LookalikeKind.Quote, Message.Of("character-prime", "a prime"), "'"),
            '\u2033' => Is(LookalikeKind.Quote, Message.Of("character-prime", "a prime"), "\""),
            '\u2013' => Is(LookalikeKind.Dash, Message.Of("character-en-dash", "an en-dash"), "-"),
            '\u2014' or '\u2015' => Is(LookalikeKind.Dash, Message.Of("character-em-dash", "an em-dash"), "-"),
            (>= '\u2010' and <= '\u2012') or '\u2212' or '\ufe63' =>
                Is(LookalikeKind.Dash, Message.Of("character-dash", "a typographic dash"), "-"),
            '\u00a0' or '\u2007' or '\u202f' =>
                Is(LookalikeKind.Space, Message.Of("character-no-break-space", "a no-break space"), " "),
            '\u3000' => Is(LookalikeKind.Space, Message.Of("character-full-width-space", "a full-width space"), " "),
            (>= '\u2000' and <= '\u200a') or '\u205f' =>
                Is(LookalikeKind.Space, Message.Of("character-space", "a typographic space"), " "),
            '\u200b' or '\u2060' or '\ufeff' =>
                Is(LookalikeKind.Invisible, Message.Of("character-zero-width-space", "a zero-width space"), ""),
            '\u00ad' or (>= '\u200c' and <= '\u200f') or (>= '\u202a' and <= '\u202e') =>
                Is(LookalikeKind.Invisible, Message.Of("character-invisible", "an invisible character"), ""),
            '\u3001' => Is(LookalikeKind.Other, Message.Of("character-ideographic-comma", "an ideographic comma"), ","),
            '\u3002' =>
                Is(LookalikeKind.Other, Message.Of("character-ideographic-stop", "an ideographic full stop"), "."),
            '\uff0c' => Is(LookalikeKind.Other, Message.Of("character-full-width-comma", "a full-width comma"), ","),
            '\uff1d' =>
                Is(LookalikeKind.Other, Message.Of("character-full-width-equals", "a full-width equals sign"), "="),
            >= '\uff01' and <= '\uff5e' => FullWidth(character),
            _ => null,
        };

        LookalikeCharacter Is(LookalikeKind kind, Message name, string plain) => new(character, kind, name, plain);
    }

    private static LookalikeCharacter FullWidth(char character)
    {
        var plain = (char)(character - FullWidthOffset);
        var kind = plain switch
        {
            '"' or '\'' => LookalikeKind.Quote,
            '-' => LookalikeKind.Dash,
            _ => LookalikeKind.Other,
        };
        var name = Message.Of("character-full-width", "a full-width character");
        return new LookalikeCharacter(character, kind, name, plain.ToString());
    }
}
