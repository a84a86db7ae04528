using System.Runtime.InteropServices;

namespace Mainstay.Manager.Core;

/// <summary>How long a busy node may let an action wait before it begins. The default value allows no wait.</summary>
/// <param name="TurnMs">The longest wait for each action that is ahead of it.</param>
/// <param name="LimitMs">The longest wait in all; null for no such limit.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct ActionPatience(int TurnMs, long? LimitMs);
