namespace Mainstay.Lab.Tests;

/// <summary>Labs that run alone: they are busy and measure real timers, and two cores are few.</summary>
[CollectionDefinition("lab", DisableParallelization = true)]
public sealed class LabCollection;
