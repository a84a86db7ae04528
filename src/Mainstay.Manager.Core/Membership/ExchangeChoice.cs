namespace Mainstay.Manager.Core;

/// <summary>The members that keep their state after an exchange, and the donor that sends it to the others.</summary>
internal sealed record ExchangeChoice(HelloCommand Donor, SortedSet<uint> Keepers)
{
    /// <summary>
    /// Chooses the donor. The newest configuration by (term, version) wins, because it holds every acknowledged change.
    /// Ties go to a live state over a stored configuration, then to the state that more members share, then to the
    /// longer history, then to the lowest node id.
    /// </summary>
    public static ExchangeChoice Make(IReadOnlyList<HelloCommand> hellos)
    {
        CoreInvariant.Check(hellos.Count > 0, "an exchange has participants");
        var shares = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var hello in hellos)
        {
            if (hello.IsLive) shares[hello.Digest] = shares.GetValueOrDefault(hello.Digest) + 1;
        }

        var donor = hellos
            .OrderByDescending(hello => hello.Term)
            .ThenByDescending(hello => hello.AdminEpoch)
            .ThenByDescending(hello => hello.Epoch)
            .ThenByDescending(hello => hello.IsLive)
            .ThenByDescending(hello => hello.IsLive ? shares[hello.Digest] : 0)
            .ThenByDescending(hello => hello.Position)
            .ThenBy(hello => hello.NodeId)
            .First();
        var keepers = new SortedSet<uint> { donor.NodeId };
        foreach (var hello in hellos)
        {
            if (donor.IsLive && hello.IsLive && hello.Digest == donor.Digest) keepers.Add(hello.NodeId);
        }

        return new ExchangeChoice(donor, keepers);
    }
}
