using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>An earlier campaign, as far as a later one is compared with it.</summary>
public sealed class Baseline
{
    internal Baseline(string path, ImmutableArray<CauseRecord> causes) => (Path, Causes) = (path, causes);

    internal string Path { get; }

    internal ImmutableArray<CauseRecord> Causes { get; }

    /// <summary>Empty if its suite did not report promises.</summary>
    internal ImmutableArray<PromiseRecord> Promises { get; init; } = [];
}
