using System.Text;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Local;

/// <summary>A small file of Mainstay in the data folder. It shares the fate of the data, and belongs to the server's user.</summary>
internal sealed class DataNote(LocalDatabase database, string name)
{
    private string Path => database.InData(name);

    /// <summary>Returns nothing for a missing file.</summary>
    public byte[] Read() => new SettingsFiles(database).Read(Path)?.Content ?? [];

    public string[] ReadLines() => Read() is [_, ..] content ? Encoding.UTF8.GetString(content).Split('\n') : [];

    public void Write(byte[] content) => database.User.WriteFile(Path, content);

    public void WriteLines(params IEnumerable<string> lines) => Write(Encoding.UTF8.GetBytes(string.Join('\n', lines)));

    /// <summary>A promotion may wait for this, so it starts no program. An unlink follows no link.</summary>
    public void Delete()
    {
        if (File.Exists(Path)) File.Delete(Path);
    }
}
