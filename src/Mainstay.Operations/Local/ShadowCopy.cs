using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>A private copy of the CIB in a file (spec/cli-crm.md section 8). The file need not exist yet.</summary>
public sealed class ShadowCopy
{
    private readonly OperationContext _context;

    /// <summary>Names a copy.</summary>
    /// <exception cref="CommandFailure">The name cannot be part of a file name.</exception>
    public ShadowCopy(OperationContext context, string name)
    {
        if (name.Length == 0 || name.Contains('/', StringComparison.Ordinal))
        {
            throw CommandFailure.Of(
                "native-shadow-name-invalid",
                $"'{name:name}' is not a valid name for a shadow: it becomes part of a file name, so it must not contain '/'",
                exitCode: NativeExit.Usage);
        }

        _context = context;
        Name = name;
    }

    /// <summary>The name of the copy.</summary>
    public string Name { get; }

    /// <summary>The file of the copy.</summary>
    public string FilePath => Path.Combine(ShadowCopies.Folder(_context), $"shadow.{Name}");

    // The original is the file or the cluster that tools use without a shadow copy.
    private CibSource Original => CibSource.Of(_context, ignoreShadow: true);

    /// <summary>Creates the copy from the original.</summary>
    /// <param name="isForced">Whether an existing copy of this name is overwritten.</param>
    public void Create(bool isForced)
    {
        if (!isForced) RefuseExisting();
        Save(LoadOriginal());
    }

    /// <summary>Creates the copy with an empty configuration, and returns that.</summary>
    /// <param name="isForced">Whether an existing copy of this name is overwritten.</param>
    /// <param name="schema">The schema of the configuration. Null means the newest.</param>
    public CibDocument CreateEmpty(bool isForced, string? schema = null)
    {
        if (!isForced) RefuseExisting();
        var document = CibRequests.CreateEmpty(schema);
        Save(document);
        return document;
    }

    /// <summary>Makes the copy equal to the original again.</summary>
    public void Reset()
    {
        RequireExisting();
        Save(LoadOriginal());
    }

    /// <summary>Replaces the configuration of the original by that of the copy.</summary>
    /// <param name="includesStatus">Whether the whole CIB is replaced, with its status section.</param>
    public void Commit(bool includesStatus = false)
    {
        var copy = Load();
        var original = LoadOriginal();
        if (!includesStatus && copy.Configuration is null)
        {
            throw CommandFailure.Of(
                "native-shadow-empty",
                $"Shadow instance '{Name:name}' has no configuration",
                exitCode: NativeExit.Data);
        }

        var request = new CibRequest(CibOperationKind.Replace)
        {
            Scope = includesStatus ? null : "configuration",
            Input = includesStatus ? copy.Root : copy.Configuration,
            Force = true,
        };
        var result = Original.Apply(original, request, _context.Environment("CIB_user"));
        if (result.IsOk) return;
        throw CommandFailure.Of(
            "native-shadow-commit-failed",
            $"Could not commit shadow instance '{Name:name}' to the CIB: {result.Reason:reason}",
            exitCode: (int)result.Code);
    }

    /// <summary>Deletes the copy. It is no failure if the copy does not exist.</summary>
    public void Delete()
    {
        try
        {
            File.Delete(FilePath);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "native-shadow-removal-failed",
                $"Could not remove shadow instance '{Name:name}': {error.Message:reason}",
                exitCode: NativeExit.Io);
        }
    }

    /// <summary>Reads the copy.</summary>
    public CibDocument Load()
    {
        RequireExisting();
        var loaded = CibLoad.OfFile(FilePath);
        return loaded.Document ?? throw loaded.ToFailure();
    }

    /// <summary>The patchset that turns the original into the copy, or null if they are equal.</summary>
    public XElement? Difference()
    {
        var copy = Load();
        return CibPatchset.Create(LoadOriginal().Root, copy.Root, new CibPatchsetOptions { WithVersion = true });
    }

    /// <summary>Fails unless the copy exists.</summary>
    public void RequireExisting()
    {
        if (File.Exists(FilePath)) return;
        throw CommandFailure.Of(
            "native-shadow-unknown",
            $"Could not access shadow instance '{Name:name}': No such file or directory",
            exitCode: NativeExit.NoSuchObject);
    }

    private void RefuseExisting()
    {
        if (!File.Exists(FilePath)) return;
        var report = Report.Error(
            "native-shadow-exists",
            $"A shadow instance '{Name:id}' already exists.\n  To prevent accidental destruction of the cluster, "
            + $"the --force flag is required in order to proceed.",
            ReportCategory.AlreadyExists);
        throw new CommandFailure(report.WithForceNamed(), NativeExit.CannotCreate);
    }

    private CibDocument LoadOriginal()
    {
        var loaded = Original.Load();
        return loaded.Document ?? throw loaded.ToFailure();
    }

    private void Save(CibDocument document)
    {
        try
        {
            Directory.CreateDirectory(ShadowCopies.Folder(_context));
            DurableFile.WriteUserFile(FilePath, document.ToXml());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "native-shadow-creation-failed",
                $"Could not create shadow instance '{Name:name}': {error.Message:reason}",
                exitCode: NativeExit.CannotCreate);
        }
    }
}
