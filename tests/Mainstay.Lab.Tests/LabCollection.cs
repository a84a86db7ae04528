namespace Mainstay.Lab.Tests;

/// <summary>Labs that run alone. Each one adds its whole time to a test run, so prefer <see cref="LabLoadAttribute"/>.</summary>
[CollectionDefinition("lab", DisableParallelization = true)]
public sealed class LabCollection;
