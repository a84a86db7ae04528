namespace Mainstay.Operations.Logins;

/// <summary>Replaces the user of the process as one of <see cref="OperationContext.StandIns"/>.</summary>
/// <param name="CanChangeHost">Whether the user may change the files and services of the host directly.</param>
public sealed record CallingUser(bool CanChangeHost);
