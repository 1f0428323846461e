using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>A command or request with its reply, as a specification runs it.</summary>
/// <typeparam name="T">The contents of the store.</typeparam>
internal interface ISpecifiedStep<T>
{
    bool IsReadOnly { get; }

    /// <summary>Every way in which it may end, with the deviations that this way needs.</summary>
    /// <param name="contents">The contents before.</param>
    /// <param name="isAnswered">Whether its reply must fit.</param>
    /// <param name="admits">Which deviations may be used.</param>
    IEnumerable<(T Contents, ImmutableArray<Deviation> Deviations)> Run(
        T contents, bool isAnswered, Func<Deviation, bool> admits);

    /// <summary>Says how its reply differs from the right one for these contents.</summary>
    Mismatch Describe(T contents);
}
