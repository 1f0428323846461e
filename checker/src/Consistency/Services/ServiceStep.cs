using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request, or a part of one, that takes effect at one moment.</summary>
/// <param name="Scopes">Prefixes of the names of the rows that it reads or writes.</param>
/// <param name="Run">Runs it on some rows.</param>
internal sealed record ServiceStep(ImmutableArray<string> Scopes, Func<Rows, StepContext, Transition> Run)
{
    public bool IsReadOnly { get; init; }

    /// <summary>Whether its effect and its reply are the same whatever its rows held.</summary>
    public bool IsOverwrite { get; init; }

    /// <summary>For a read that the service need not take from one snapshot: the reads that it consists of.</summary>
    public Func<IEnumerable<ServiceStep>>? Split { get; init; }
}
