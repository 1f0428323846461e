using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request, or a part of one, that takes effect atomically.</summary>
/// <param name="Scopes">Prefixes of the names of the rows that it reads or writes.</param>
internal sealed record ServiceStep(ImmutableArray<string> Scopes, Func<Rows, StepContext, Transition> Run)
{
    public bool IsReadOnly { get; init; }

    /// <summary>Whether the step's effect and reply are independent of the rows' previous contents.</summary>
    public bool IsOverwrite { get; init; }

    /// <summary>Splits a read that need not use one snapshot into per-item reads. Null for other steps.</summary>
    public Func<IEnumerable<ServiceStep>>? Split { get; init; }
}
