using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>An earlier campaign, as far as a later one is compared with it.</summary>
public sealed class Baseline
{
    internal Baseline(string path, ImmutableArray<CauseRecord> causes) => (Path, Causes) = (path, causes);

    internal string Path { get; }

    internal ImmutableArray<CauseRecord> Causes { get; }
}
