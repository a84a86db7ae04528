using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>The text of a file as a difference may show it. The plan of a sync can end up in the log of a hook.</summary>
internal static partial class ShownText
{
    private const int BytesMax = 256 << 10;

    [GeneratedRegex(
        """(?<name>[\w.-]*(?:pass|pwd|secret|key|token|psk|auth|credential|community|login)[\w.-]*["']?[\s=:>]+)(?<value>[^\s=:>].*)""",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex SecretSetting { get; }

    [GeneratedRegex("""\A["']?(?:/[\w./-]+|https?://[\w.:/-]+|yes|no|on|off|true|false)["']?;?\s*\z""", RegexOptions.NonBacktracking)]
    private static partial Regex HarmlessValue { get; }

    [GeneratedRegex(@"\$\w{1,8}\$\S+|[A-Za-z0-9+=]{22,}[A-Za-z0-9+/=]*", RegexOptions.NonBacktracking)]
    private static partial Regex Random { get; }

    [GeneratedRegex("""\A(?<name>\s*"?[A-Za-z][\w.-]*"?[\s=:]+)(?<value>[^\s=:].*)""", RegexOptions.NonBacktracking)]
    private static partial Regex Setting { get; }

    [GeneratedRegex(@"\A(?:/(?:etc|opt|run|srv|usr|var)/[\w./-]+|yes|no|on|off|true|false);?\s*\z", RegexOptions.NonBacktracking)]
    private static partial Regex PlainValue { get; }

    /// <summary>Returns null for a key, a binary or large file, and a private file that is not known to hold settings.</summary>
    public static string? Of(FileEntry file)
    {
        var isShowable = file.Kind == EntryKind.File && ServicePaths.IsNormal(file.Path) && !ServicePaths.IsOfHost(file.Path);
        if (!isShowable || ServicePaths.HasCredentialsName(file.Path)) return null;
        using var place = new LinkFreePath(file.Path);
        using var handle = place.Open();
        var status = FileStatus.Of(handle);
        if (!status.IsRegular || status.Size > BytesMax) return null;
        if (!status.Mode.HasFlag(UnixFileMode.OtherRead) && !ServicePaths.HasSettingsName(file.Path)) return null;
        var content = new byte[status.Size];
        RandomAccess.Read(handle, content, 0);
        var text = Hide(Encoding.UTF8.GetString(content));
        if (text is null || status.Mode.HasFlag(UnixFileMode.OtherRead)) return text;
        return string.Join('\n', text.Split('\n').Select(HideValue));
    }

    /// <summary>Replaces what could be a secret, and what a terminal would obey.</summary>
    public static string? Hide(string text)
    {
        if (text.Contains('\0', StringComparison.Ordinal) || text.Contains("-----BEGIN ", StringComparison.Ordinal)) return null;
        return string.Join('\n', text.Split('\n').Select(HideInLine));
    }

    // In a file that others cannot read, any word but the name of a setting can be a password.
    private static string HideValue(string line)
    {
        if (line.Trim() is "" or "{" or "}") return line;
        if (Setting.Match(line) is not { Success: true } setting) return SecretMask.Mask;
        return PlainValue.IsMatch(setting.Groups["value"].Value) ? line : setting.Groups["name"].Value + SecretMask.Mask;
    }

    private static string HideInLine(string line)
    {
        line = SecretSetting.Replace(line, match => HarmlessValue.IsMatch(match.Groups["value"].Value)
            ? match.Value
            : match.Groups["name"].Value + SecretMask.Mask);
        line = Random.Replace(EmbeddedSecrets.Hide(line), SecretMask.Mask);
        return string.Concat(line.Select(letter => char.IsControl(letter) && letter != '\t' ? $"\\x{(int)letter:x2}" : $"{letter}"));
    }
}
