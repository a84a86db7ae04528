namespace Mainstay.Operations.Records;

/// <summary>The process that carries a routine out.</summary>
/// <param name="Node">Its node.</param>
/// <param name="Process">Its process id.</param>
/// <param name="Birth">Tells it from a later process with the same id.</param>
public sealed record RoutineDriver(string Node, int Process, string Birth);
