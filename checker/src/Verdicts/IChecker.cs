using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A pure function from a run's recorded evidence to a verdict.</summary>
public interface IChecker
{
    /// <summary>Stable name: the key of its result in <c>verdict.json</c>.</summary>
    string Name { get; }

    /// <summary>Checks a run. Unreadable input yields <see cref="Verdict.Unknown"/> instead of an exception.</summary>
    CheckResult Check(RunRecord run, CancellationToken cancellationToken);
}
