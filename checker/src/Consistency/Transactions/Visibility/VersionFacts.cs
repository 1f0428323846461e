namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>The reads-from relation and known version order, in a form common to lists and registers.</summary>
/// <param name="SourceOf">
/// Maps a read step to the write step it saw, to <see cref="VersionOrders.RegisterSources.Initial"/>, or to
/// <see cref="VersionOrders.WriterLookup.NoWriter"/> if it has no external source.
/// </param>
/// <param name="IsBefore">Whether one write is known to come before another of the same key.</param>
internal sealed record VersionFacts(Func<int, int> SourceOf, Func<int, int, bool> IsBefore);
