namespace Mainstay.Scheduler;

/// <summary>What happens to a resource that is active on several nodes.</summary>
internal enum MultipleActivePolicy
{
    StopStart,
    StopOnly,
    Block,
    StopUnexpected,
}
