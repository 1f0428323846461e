using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Where runs are kept for longer than their folders, so that they can be compared over weeks. Every method throws <see cref="ArchiveException"/> when it cannot be used.</summary>
public interface IArchive
{
    /// <summary>Where it is, without a password.</summary>
    string Address { get; }

    /// <summary>The runs that it has, each with its judgement.</summary>
    Task<ImmutableHashSet<RunIdentity>> ReadIdentitiesAsync(CancellationToken cancellationToken);

    /// <summary>Keeps a run, all of it or nothing. One that is there is never stored twice: a new judgement takes the place of the old one.</summary>
    /// <returns>Whether there was anything new.</returns>
    Task<bool> AddAsync(ArchivedRun run, CancellationToken cancellationToken);

    /// <summary>The newest runs, in the order of time.</summary>
    /// <param name="most">How many, at most.</param>
    Task<ImmutableArray<RunOutline>> ReadRunsAsync(int most, CancellationToken cancellationToken);

    /// <summary>How fast the operations of the newest runs were, in the order of time.</summary>
    /// <param name="most">How many runs, at most.</param>
    Task<ImmutableArray<RunSpeed>> ReadSpeedsAsync(int most, CancellationToken cancellationToken);

    /// <summary>How many of the newest runs with a name and a smaller seed reached each situation.</summary>
    /// <param name="name">The name of their folder in the store.</param>
    /// <param name="belowSeed">Runs with this seed or a larger one do not count.</param>
    Task<IReadOnlyDictionary<Situation, int>> ReadSituationsAsync(string name, ulong belowSeed, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Situation, int>>(ImmutableDictionary<Situation, int>.Empty);
}
