using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>
/// Long-term storage of run results, for comparison after the run folders are deleted. Failures throw
/// <see cref="ArchiveException"/>.
/// </summary>
internal interface IArchive
{
    /// <summary>The archive's location, with any password removed.</summary>
    string Address { get; }

    /// <summary>Returns the hashes that identify each archived run and its stored verdict.</summary>
    Task<ImmutableHashSet<RunIdentity>> ReadIdentitiesAsync(CancellationToken cancellationToken);

    /// <summary>Stores a run atomically. If the run is already archived, a new verdict replaces the old one.</summary>
    /// <returns>Whether the archive changed.</returns>
    Task<bool> AddAsync(ArchivedRun run, CancellationToken cancellationToken);

    /// <summary>Returns up to <c>most</c> of the most recent runs, oldest first.</summary>
    Task<ImmutableArray<RunOutline>> ReadRunsAsync(int most, CancellationToken cancellationToken);

    /// <summary>Returns the performance figures of up to <c>most</c> of the most recent runs, oldest first.</summary>
    Task<ImmutableArray<RunSpeed>> ReadSpeedsAsync(int most, CancellationToken cancellationToken);

    /// <summary>
    /// Counts how many recent runs with the given name and a lower seed reached each coverage situation.
    /// </summary>
    /// <param name="name">The name of their folder in the store.</param>
    /// <param name="belowSeed">Runs with this seed or a larger one do not count.</param>
    Task<IReadOnlyDictionary<Situation, int>> ReadSituationsAsync(string name, ulong belowSeed, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Situation, int>>(ImmutableDictionary<Situation, int>.Empty);
}
