using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>The cluster that a file is applied to.</summary>
internal interface IApplyTarget : IDisposable
{
    /// <summary>Its name and the nodes of its ring; null where the host is in none.</summary>
    (string? Name, IReadOnlyList<string> Nodes)? Members();

    /// <summary>Its configuration as a file. Another host's API always masks the secrets.</summary>
    ConfigurationExport Export(bool masksSecrets);

    /// <summary>What a change would do.</summary>
    ChangePreview Preview(ChangeRequest change);

    /// <summary>Makes a change. Once it is on trial, <paramref name="ask"/> is called, and a line of input decides.</summary>
    TaskView Run(ChangeRequest change, Action ask);
}
