using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The results of an earlier campaign, against which a later one is compared.</summary>
internal sealed class Baseline
{
    internal Baseline(string path, ImmutableArray<CauseRecord> causes) => (Path, Causes) = (path, causes);

    internal string Path { get; }

    internal ImmutableArray<CauseRecord> Causes { get; }

    /// <summary>The earlier campaign's result for each guarantee; empty if that release did not report them.</summary>
    internal ImmutableArray<PromiseRecord> Promises { get; init; } = [];

    internal OpenRuns Open { get; init; } = OpenRuns.None;
}
