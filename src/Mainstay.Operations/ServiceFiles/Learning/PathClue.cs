namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>What a clue says about its path.</summary>
internal enum ClueKind
{
    /// <summary>Only that the service uses it.</summary>
    Mention,

    /// <summary>It belongs to the service, also if it is missing here. A node that has it is then different.</summary>
    Setting,

    /// <summary>The service only reads it.</summary>
    Content,

    /// <summary>It is a program, whose folder may hold the rest of its code.</summary>
    Program,

    /// <summary>It holds data if it holds any file.</summary>
    PackagedData,

    /// <summary>It is the home of the service's account. It holds data if it holds any file, or a folder for uploads.</summary>
    Home,

    /// <summary>The service keeps data there.</summary>
    Data,

    /// <summary>It has to exist, but holds nothing of lasting value.</summary>
    Scratch,
}

/// <summary>A reason to think that a path has to do with a service.</summary>
internal sealed record PathClue(string Path, RootSource Source, ClueKind Kind)
{
    public static PathClue Of(NamedPath name, RootSource source) => new(name.Path, source, name.Use switch
    {
        PathUse.Content => ClueKind.Content,
        PathUse.Scratch => ClueKind.Scratch,
        _ => ClueKind.Mention,
    });
}
