using Mainstay.Hosts.Trust;

namespace Mainstay.Operations.Logins;

/// <summary>Lets one other host log in here without a password.</summary>
/// <param name="Host">How the other host reaches this one, and the fingerprint that it must find there.</param>
/// <param name="Secret">What the other host exchanges for a token.</param>
/// <param name="End">When the invitation ends.</param>
public sealed record HostInvitation(KnownHost Host, string Secret, DateTimeOffset End);
