namespace Mainstay.Operations.Takeover;

/// <summary>What a takeover needs from the package manager of the nodes.</summary>
internal interface IStackPackages
{
    /// <summary>Whether the change to a stack's packages is complete on a node.</summary>
    bool IsInstalled(string node, ClusterStack stack);

    /// <summary>Runs a script in the folder of Mainstay's programs, which are unpacked only for that.</summary>
    string AskUnpacked(string node, string script);

    /// <summary>The package that a file belongs to, or null.</summary>
    string? OwnerOf(string node, string file);

    /// <summary>What <see cref="Install"/> would do.</summary>
    PackagePlan Plan(string node, ClusterStack target);

    /// <summary>The packages of the stack that the target replaces, if a node could not install them again.</summary>
    string[] FindUnavailable(string node, ClusterStack target);

    /// <summary>Downloads the packages, and keeps a copy of the programs with which the node can resume.</summary>
    void Fetch(string node, ClusterStack target);

    /// <summary>Installs a stack in place of the other. It also finishes what a power cut has interrupted.</summary>
    void Install(string node, ClusterStack target);
}
