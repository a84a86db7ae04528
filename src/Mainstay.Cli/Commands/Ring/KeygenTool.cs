using System.Globalization;
using System.Security.Cryptography;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Ring;

/// <summary><c>corosync-keygen</c>: writes a new key for the ring on this host.</summary>
internal sealed class KeygenTool : ITool
{
    private const string Name = "corosync-keygen";
    private const int DefaultSize = 256;
    private const int SizeMin = 128;
    private const int SizeMax = 4096;
    private const int CannotWrite = 2;

    private const string Help = """
        usage: corosync-keygen [-k FILE] [-s BYTES] [-r FILE]
          -k, --key-file=FILE      write the key here instead of /etc/corosync/authkey
          -s, --size=BYTES         length of the key, 128 to 4096 (default 256)
          -r, --random-file=FILE   take the bytes from this file instead of the system's random source
        All nodes need the same key. 'mainstay cluster authkey corosync' replaces the key of a running cluster.
        """;

    private static readonly Option[] s_options =
    [
        Option.Valued("key-file", 'k'),
        Option.Valued("size", 's'),
        Option.Valued("random-file", 'r'),
        Option.Flag("less-secure", 'l'),
        Option.Flag("help", 'h'),
    ];

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var options = OptionReader.Read(s_options, args, new GetoptDialect(Name, hasLongNames: true));
        if (options.Error is not null)
        {
            context.Error.WriteLine($"{options.Error}\n{Help}");
            return NativeExit.Error;
        }

        if (options.Has("help"))
        {
            context.Out.WriteLine(Help);
            return NativeExit.Ok;
        }

        try
        {
            WriteKey(context, options);
            return NativeExit.Ok;
        }
        catch (CommandFailure failure)
        {
            context.Error.WriteLine($"{Name}: {failure.Message}");
            return failure.ExitCode;
        }
    }

    private static void WriteKey(ToolContext context, GivenOptions options)
    {
        // Who forgets -k must not lose the cluster's key by it.
        if (options.Rest is [var word, ..])
        {
            throw CommandFailure.Of("keygen-word-unexpected", $"unexpected '{word:word}'; name the file with -k");
        }

        var size = SizeOf(options["size"]);
        var key = options["random-file"] is { } source ? ReadKey(source, size) : RandomNumberGenerator.GetBytes(size);
        var file = options["key-file"] ?? HostPaths.Of(context.Environment).RingKey;
        if (file.Length == 0) throw CommandFailure.Of("keygen-file-missing", "-k needs the name of a file");
        try
        {
            HostFile.Write(file, key, HostFile.Secret);
        }
        catch (HostException error)
        {
            throw CommandFailure.Of("system-error", $"{error.Message:reason}", exitCode: CannotWrite);
        }

        context.Out.WriteLine($"Writing corosync key to {file}.");
    }

    private static int SizeOf(string? text)
    {
        if (text is null) return DefaultSize;
        return int.TryParse(text, CultureInfo.InvariantCulture, out var size) && size is >= SizeMin and <= SizeMax
            ? size
            : throw CommandFailure.Of(
                "keygen-size-invalid",
                $"Unsupported key size '{text:value}': give {SizeMin:least} to {SizeMax:most} bytes");
    }

    private static byte[] ReadKey(string source, int size)
    {
        try
        {
            var key = new byte[size];
            using var stream = File.OpenRead(source);
            stream.ReadExactly(key);
            return key;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Of(
                "keygen-source-unreadable",
                $"cannot read {size:size} bytes from '{source:file}': {error.Message:reason}");
        }
    }
}
