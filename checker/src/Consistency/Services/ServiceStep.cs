using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request, or a part of one, that takes effect at one moment.</summary>
/// <param name="Scopes">Prefixes of the names of the rows that it reads or writes.</param>
/// <param name="Run">Runs it on some rows at some time. The last argument says whether its reply must fit.</param>
internal sealed record ServiceStep(ImmutableArray<string> Scopes, Func<Rows, TimeRange, bool, Transition> Run)
{
    public bool IsReadOnly { get; init; }

    /// <summary>Whether its effect and its reply are the same whatever its rows held.</summary>
    public bool IsOverwrite { get; init; }
}
