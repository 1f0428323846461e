using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Records that a run's only new violation did not recur in two more runs of its plan.</summary>
/// <param name="Triggered">The open bugs that lose data or give wrong answers, and whose triggers the run met.</param>
/// <param name="Accepted">Whether the violation is only a warning.</param>
internal sealed record SeenOnce(ImmutableArray<string> Triggered, bool Accepted)
{
    public const int Repeats = 2;

    public const string Label = "seen once in three runs";

    public string DescribeTriggers() => Triggered.IsEmpty
        ? "The run met no trigger of an open bug that loses data or gives wrong answers."
        : $"The run met the triggers of these open bugs: {string.Join(", ", Triggered)}.";
}
