using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>A command or request and its observed reply, executable against a store's specification.</summary>
/// <typeparam name="T">The contents of the store.</typeparam>
internal interface ISpecifiedStep<T>
{
    bool IsReadOnly { get; }

    /// <summary>
    /// Returns every state that the request could produce, each with the deviations from the specification that it
    /// requires.
    /// </summary>
    /// <param name="isAnswered">Whether there is a reply to match.</param>
    /// <param name="admits">Which deviations may be used.</param>
    IEnumerable<(T Contents, ImmutableArray<Deviation> Deviations)> Run(
        T contents, bool isAnswered, Func<Deviation, bool> admits);

    /// <summary>Describes how the observed reply differs from the correct one for these contents.</summary>
    Mismatch Describe(T contents);
}
