using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Tests.Records.Twins;

/// <summary>A life in which n2 keeps its epochs at a restart, and stops serving one step later.</summary>
internal static class LifeSample
{
    public const string LogLine = "log of n2: </pre><script>alert(1)</script> epoch 0 is already registered";

    private static readonly string[] Steps =
    [
        "start a leader, n1, and a follower, n2", "bootstrap the keys", "make the storage cutover",
        "kill and restart n2", "rotate the storage key",
    ];

    public static TwinReport Create(bool hasBase) => new(hasBase ? "base" : TwinReport.Clear, "candidate", 1)
    {
        Protocols = [new("lives", 5, 1, 1, [])],
        Differences =
        [
            new("lives: an undamaged node does not serve", [.. Steps], "violations", "none", "not-serving")
            {
                IsOfLife = true,
                Expected = "n2 accepts writes after the rotation",
                Actual = "n2 refuses every write",
                Evidence = ["SET through n2: ERR writer is not registered", LogLine],
                EvidenceFolder = "evidence-1",
                Reproduction = "protocol admin\nSTART pair\n",
                Frames =
                [
                    .. Steps.Select((step, at) => new LifeFrame(
                        step, hasBase ? Observe(at, isBroken: false) : null, Observe(at, isBroken: true))),
                ],
            },
        ],
    };

    private static LifeSide Observe(int step, bool isBroken)
    {
        var facts = ImmutableSortedDictionary.Create<string, ImmutableArray<string>>(StringComparer.Ordinal);
        if (isBroken && step == 4)
            facts = facts.Add("violations", ["not-serving"]).Add("writes", ["SET: <b>ERR</b>"]);
        return new([Observe("n1", step, 0), Observe("n2", step, step >= 3 && !isBroken ? 1u : 0)], facts);
    }

    private static NodeKeys Observe(string id, int step, uint epoch)
    {
        uint[] keys = step switch { 0 => [], 4 => [1, 2, 3], _ => [1, 2] };
        var (storage, raft) = step switch { 0 => (0u, 0u), 4 => (3u, 2u), _ => (1u, 2u) };
        var epochs = keys.ToImmutableSortedDictionary(key => key, key => key == 3 ? 0 : epoch);
        return new(id, Runs: true, storage, raft, StorageCutover: step >= 2, RaftCutover: false, epochs);
    }
}
