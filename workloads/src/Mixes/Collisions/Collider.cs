using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// Devotes a share of client operations to racing request pairs (see <see cref="Rounds"/>). Not thread-safe.
/// </summary>
internal sealed class Collider(PlanSettings settings, CanaryCodec codec, SeededRandom random)
{
    private const double DenseShare = 0.85, UsualShare = 0.15;

    private readonly Dictionary<char, Rounds> _rounds = [];

    public IEnumerable<Invocation> FinalReads => _rounds.Values.SelectMany(rounds => rounds.FinalReads);

    /// <summary>
    /// Returns the next operation of a race, which the caller must send, or null to leave this turn to the normal
    /// generator.
    /// </summary>
    public Invocation? TryNext(ImmutableArray<MixPart> ready, OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var (kind, workload) = random.Pick(ready);
        if (workload.Collisions is null || random.NextDouble() >= (settings.Dense ? DenseShare : UsualShare))
            return null;
        if (!_rounds.TryGetValue(kind.Letter, out var rounds))
        {
            var tools = new WorkloadTools(kind, random.Fork(), codec);
            _rounds[kind.Letter] = rounds = new(workload, tools, settings.Avoid, settings.Races);
        }

        return rounds.TryNext(slot, admits);
    }

    /// <summary>Passes a completion to its race round. Returns false if the operation is not part of one.</summary>
    public bool TryComplete(Invocation invocation, Completion completion)
    {
        if (Round.SubjectOf(invocation.Key) is null || !_rounds.TryGetValue(invocation.Key![0], out var rounds))
            return false;
        rounds.Completed(invocation, completion);
        return true;
    }
}
