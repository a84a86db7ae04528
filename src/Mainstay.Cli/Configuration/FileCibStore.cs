using System.Xml.Linq;

namespace Mainstay.Cli.Configuration;

/// <summary>A CIB in a file (<c>-f FILE</c>, <c>CIB_file</c>).</summary>
internal sealed class FileCibStore : ICibStore
{
    private readonly ToolContext _context;
    private readonly string _path;

    /// <summary>A store over the file; nothing is opened yet.</summary>
    public FileCibStore(ToolContext context, string path) => (_context, _path) = (context, path);

    /// <inheritdoc/>
    public bool IsLive => false;

    /// <inheritdoc/>
    public XDocument Read() => Load(_context, _path);

    /// <summary>Reads any CIB file.</summary>
    /// <exception cref="CommandFailure">It cannot be read or parsed; the message names file and line.</exception>
    public static XDocument Load(ToolContext context, string path)
    {
        try
        {
            return CibXml.Load(InputFile.Read(context, path), InputFile.Title(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure($"unable to load cib from '{path}': {e.Message}");
        }
    }

    /// <inheritdoc/>
    public void Write(XDocument original, XDocument changed)
    {
        if (_path == InputFile.StandardInput) throw new CommandFailure("a CIB on standard input cannot be changed: name a file");
        CibXml.BumpVersion(original, changed);
        try
        {
            WholeFile.Write(_path, CibXml.Print(changed));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure($"unable to write cib to '{_path}': {e.Message}");
        }
    }
}
