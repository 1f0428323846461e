using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

internal sealed record ArchivedRun
{
    public required RunIdentity Identity { get; init; }

    public required RunOutline Outline { get; init; }

    public required RunVerdict Verdict { get; init; }

    public required ImmutableArray<PhaseSpeed> Speeds { get; init; }

    public required History History { get; init; }
}
