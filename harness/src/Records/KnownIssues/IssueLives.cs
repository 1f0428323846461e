using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Describes the lives that trigger a known issue. See docs/lives.md.</summary>
/// <param name="Trigger">A regular expression matching those tests' steps.</param>
internal sealed record IssueLives(string Trigger)
{
    /// <summary>
    /// The violations that the bug causes, each given as a violation kind and an optional substring of its detail text.
    /// </summary>
    public ImmutableArray<string> Shows { get; init; } = [];

    /// <summary>
    /// Facts by which the bug shows before it does harm, each as a field of a step's outcome and a part of its text.
    /// </summary>
    public ImmutableArray<string> Signs { get; init; } = [];

    /// <summary>The shortest lives that show the bug, as comma-separated steps.</summary>
    public ImmutableArray<string> Shortest { get; init; } = [];

    public bool IsTriggeredBy(string life) => KnownIssue.Pattern(Trigger).IsMatch(life);

    public bool Covers(string violation)
    {
        var (kind, detail) = LifeViolations.Split(violation);
        return Shows.Select(LifeViolations.Split)
            .Any(one => one.Kind == kind && detail.Contains(one.Detail, StringComparison.Ordinal));
    }
}
