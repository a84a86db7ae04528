using System.Text;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Local;

/// <summary>A small file of Mainstay in the data folder. It shares the fate of the data, and belongs to the server's user.</summary>
internal sealed class DataNote(LocalDatabase database, string name)
{
    private const string WriteScript = """umask 077; base64 -d >"$1.new"; sync "$1.new"; mv "$1.new" "$1" """;

    private string Path => database.InData(name);

    /// <summary>Returns nothing for a missing file.</summary>
    public byte[] Read() => new SettingsFiles(database).Read(Path)?.Content ?? [];

    public string[] ReadLines() => Read() is [_, ..] content ? Encoding.UTF8.GetString(content).Split('\n') : [];

    /// <summary>Replaces the file, so that a crash leaves either the old content or the new.</summary>
    public void Write(byte[] content) => ServerTool.Run(database.User.Script(WriteScript, Path), Convert.ToBase64String(content));

    public void WriteLines(params IEnumerable<string> lines) => Write(Encoding.UTF8.GetBytes(string.Join('\n', lines)));

    /// <summary>A promotion may wait for this, so it starts no program. An unlink follows no link.</summary>
    public void Delete()
    {
        if (File.Exists(Path)) File.Delete(Path);
    }
}
