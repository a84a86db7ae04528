using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>Loads the configuration on another thread, because name resolution can be slow.</summary>
internal sealed class ConfigurationLoad(RingArguments arguments, RingConfiguration running)
{
    /// <summary>The loaded configuration, or <see langword="null"/> if it was refused.</summary>
    public RingConfiguration? Configuration { get; private set; }

    /// <summary>The errors and warnings found while loading.</summary>
    public IReadOnlyList<ConfigurationProblem> Problems { get; private set; } = [];

    /// <summary>Loads the configuration.</summary>
    public void Run()
    {
        Configuration = ConfigurationFile.Load(arguments, running, out var problems);
        Problems = problems;
    }
}
