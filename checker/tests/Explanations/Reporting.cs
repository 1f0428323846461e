using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>Stands for a disk checker that has found these violations.</summary>
internal sealed class Reporting(params Finding[] findings) : IChecker
{
    public string Name => "disks";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
        new(Name, Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty);
}
