using System.IO.Hashing;
using System.Text;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Chooses the next lives to run: by priority tier, then shortest first.</summary>
/// <remarks>
/// A step is taken only if it covers a new combination. In the step's first tier, that is a combination with the
/// cluster, the phase and the fault. A later tier adds one feature of the state at a time, and the last tier all of
/// them. Only the lives that were run and digests of their combinations are kept. Not thread-safe.
/// </remarks>
internal sealed class LifeExplorer(ulong seed)
{
    public const int Tiers = 5;

    /// <summary>
    /// The most tests that a worker takes at once. Those of a pair mostly wait and share few stored files, so they are
    /// spread over the workers.
    /// </summary>
    private const int MaxBatch = 12, MaxPairBatch = 1;

    /// <summary>The scheduling penalty, in steps, for a test whose saved node files belong to another worker.</summary>
    private const int ForeignPenalty = 3;

    private readonly Dictionary<object, OpenLives> _open = [];
    private readonly HashSet<ulong> _covered = [];

    /// <summary>The names of the steps that the builds do not implement.</summary>
    public SortedSet<string> Unsupported { get; } = new(StringComparer.Ordinal);

    /// <summary>Counts the steps of tier 0 for a build that accepts every valid step, and refuses each fault.</summary>
    /// <param name="lacking">The names of the steps that the build does not implement.</param>
    public static int CountBasicSteps(IEnumerable<string> lacking)
    {
        var (explorer, count) = (new LifeExplorer(seed: 1), 0);
        explorer.Unsupported.UnionWith(lacking);
        for (var batch = Life.Worlds.Select(Life.Parse).ToList(); batch is not []; batch = explorer.Take(0, explorer))
        {
            foreach (var first in batch)
            {
                for (var life = first; life is not null; count++)
                {
                    var exit = life is { Step.IsFault: true, HasKeys: true } ? life.Step.Name : null;
                    explorer.Add(life, exit, explorer);
                    life = exit is null ? LifeOffers.FindFollowUp(life) : null;
                }
            }
        }

        return count;
    }

    /// <summary>Queues a completed test for extension by further steps.</summary>
    /// <param name="exit">The signature of the node's exit or refusal; null if it runs.</param>
    public void Add(Life life, string? exit, object lane)
    {
        _open.TryAdd(lane, new());
        _open[lane].Enqueue((life, exit), (0, life.Depth, Hash($"{seed} {life}")));
    }

    /// <summary>
    /// Returns the next batch of lives, each extending the same earlier life by one step. Empty if none is
    /// left up to priority <c>lastTier</c>.
    /// </summary>
    public List<Life> Take(int lastTier, object lane)
    {
        while (ChooseQueue(lane) is { } open && open.TryPeek(out var state, out var rank) && rank.Tier <= lastTier)
        {
            var (batch, features) = (new List<Life>(), LifeOffers.ListFeatures(state.Life));
            foreach (var (next, first, detail) in LifeOffers.List(state.Life, state.Exit))
            {
                if (first > rank.Tier || Unsupported.Contains(next.Step.Name))
                    continue;
                var stage = state.Exit is null || rank.Tier > first ? state.Life.Stage : "";
                var key = $"{next.World} {stage} {state.Life.Fault?.Step.Name} {next.Step.Name} {detail}";
                string[] all = ["", .. features, string.Concat(features)];

                // Faults and larger clusters cost the most, so they meet single features one tier later.
                var lastCoarse = Math.Max(1, first) + (next.Fault is null && next.World == Life.Lone ? 0 : 1);
                var due = rank.Tier == Tiers - 1 ? all.Length : rank.Tier > lastCoarse ? all.Length - 1 : 1;
                if (all.Take(due).All(view => _covered.Contains(Hash(key + view))))
                    continue;
                _covered.UnionWith(all.Select(view => Hash(key + view)));
                batch.Add(next);
                if (batch.Count == (next.IsPair ? MaxPairBatch : MaxBatch))
                    return batch;
            }

            open.DequeueEnqueue(state, rank with { Tier = rank.Tier + 1 });
            if (batch.Count > 0)
                return batch;
        }

        return [];
    }

    private static ulong Hash(string text) => XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(text));

    private OpenLives? ChooseQueue(object lane) => _open
        .OrderBy(one => one.Value.TryPeek(out _, out var rank)
            ? (rank.Tier, rank.Depth + (one.Key == lane ? 0 : ForeignPenalty))
            : (Tiers, 0))
        .FirstOrDefault().Value;

    private sealed class OpenLives : PriorityQueue<(Life Life, string? Exit), (int Tier, int Depth, ulong Order)>;
}
