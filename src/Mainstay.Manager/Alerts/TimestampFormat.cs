using System.Runtime.InteropServices;
using System.Text;

namespace Mainstay.Manager.Alerts;

/// <summary>
/// Formats an alert's timestamp with the conversions of strftime(3). In addition, <c>%N</c> gives the fraction of the
/// second, with an optional width of up to six digits (<c>%06N</c>, <c>%3N</c>).
/// </summary>
internal static unsafe partial class TimestampFormat
{
    private const int FractionDigits = 6;
    private const int SizeMax = 4096;

    public static string Format(string format, DateTimeOffset time)
    {
        var native = new StringBuilder();
        for (var i = 0; i < format.Length; i++)
        {
            if (format[i] != '%')
            {
                native.Append(format[i]);
                continue;
            }

            var end = i + 1;
            while (end < format.Length && char.IsAsciiDigit(format[end])) end++;
            if (end < format.Length && format[end] == 'N')
            {
                native.Append(Fraction(time, format.AsSpan(i + 1, end - i - 1)));
                i = end;
                continue;
            }

            // Copy both characters of a conversion, so that %%N is not read as %N. A trailing % is literal.
            native.Append(i + 1 < format.Length ? format.AsSpan(i, 2) : "%%");
            i++;
        }

        return Local(native.ToString(), time.ToUnixTimeSeconds());
    }

    /// <summary>Microseconds as six digits.</summary>
    public static string Microseconds(DateTimeOffset time) => (time.UtcTicks % TimeSpan.TicksPerSecond / 10).ToString("000000");

    private static string Fraction(DateTimeOffset time, ReadOnlySpan<char> width) =>
        Microseconds(time)[..(int.TryParse(width, out var digits) && digits is > 0 and < FractionDigits ? digits : FractionDigits)];

    private static string Local(string format, long seconds)
    {
        if (format.Length == 0) return "";
        var broken = stackalloc byte[128];
        var buffer = stackalloc byte[SizeMax];
        if (ToLocal(&seconds, broken) == 0) return "";
        var length = Convert(buffer, SizeMax, format, broken);
        return Encoding.UTF8.GetString(buffer, (int)length);
    }

    [LibraryImport("libc", EntryPoint = "localtime_r")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint ToLocal(long* seconds, byte* broken);

    [LibraryImport("libc", EntryPoint = "strftime", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nuint Convert(byte* buffer, nuint size, string format, byte* broken);
}
