using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Generates lives in which lawful operations meet each key change and each phase of the rollout.</summary>
/// <remarks>
/// A life takes a route of key changes. Each change arrives in some way, such as twice or during an outage, and has a
/// sequel, such as a rolling restart. The lives of a cluster form a Latin square, so that few of them give every
/// change every arrival and every sequel. A combination that triggers an open bug gets a short life of its own, and so
/// cannot end the life that tests the others.
/// </remarks>
/// <param name="open">The bugs that the candidate is expected to have.</param>
internal sealed class LawfulLives(IReadOnlyList<KnownIssue> open)
{
    public const string Family = "lawful";

    private const string Bootstrap = "bootstrap", Storage = "enable-storage", Raft = "enable-raft";
    private const string RotateStorage = "rotate-storage", RotateRaft = "rotate-raft";

    private static readonly string[] Rollout = [Bootstrap, Storage, RotateStorage, Raft, RotateRaft];

    /// <summary>These routes have each change in each phase in which it can be made.</summary>
    private static readonly string[][] LongRoutes =
    [
        [Bootstrap, RotateStorage, RotateRaft, Storage, RotateRaft, RotateStorage, Raft, RotateRaft, RotateStorage],
        [Bootstrap, Raft, RotateStorage, RotateRaft, Storage],
    ];

    /// <summary>The dimensions, the most harmful first. In an arrival, * stands for the key change.</summary>
    private static readonly Square[] Squares =
    [
        new(
            Life.VaultCluster,
            Arrivals: ["outage denied *", "outage slow *", "outage down *"],
            Sequels:
            [
                "outage denied startup-rotation", "outage down restart-follower",
                "renew-kek, outage slow startup-rotation",
            ]),
        new(
            Life.Cluster,

            // The next key change would rewrite what a snapshot has left in the sidecar, so a restart comes first.
            Arrivals:
            [
                "*, repeat *", "*, absent repeat * snapshot, restart-follower", "absent *",
                "absent * snapshot, restart-follower",
            ],
            Sequels: ["lead-each", "rolling-restart rotating", "graceful-restart", "rolling-restart"]),
        new(
            Life.GroupCluster,
            Arrivals: ["lag 1 * snapshot", "lag 1 *", "lag 2 *"],
            Sequels: ["lead-each", "rolling-restart", "restart-follower"]),
    ];

    /// <summary>The lives with many keys and late repeats, and with a replay of compressed values.</summary>
    private static readonly string[][] Histories =
    [
        [
            Life.Cluster, Bootstrap, "rotate 2 times", Storage, "rotate 2 times", Raft, "rotate 26 times",
            $"repeat {Storage}", $"repeat {Raft}", "absent rotate 4 times", RotateStorage,
            $"repeat {RotateStorage} new-id", RotateRaft, $"repeat {RotateRaft} new-id", "snapshot",
            "graceful-restart rotating",
        ],
        [Life.Pair, Bootstrap, Storage, "compressible", "delete sidecar+store+log"],
    ];

    private readonly List<Life> _lives = [];
    private readonly List<(string Bug, Life Life)> _doomed = [];

    /// <summary>The names of the steps that these lives and their endings take.</summary>
    public static IEnumerable<string> Steps => ListShort([])
        .SelectMany(one => LifeEndings.Complete(one.Life).ListPrefixes(after: 0), (_, life) => life.Step.Name)
        .Distinct(StringComparer.Ordinal);

    /// <summary>Lists the lives of a pull request, which meet each open bug once.</summary>
    public static List<GuardCase> ListShort(IReadOnlyList<KnownIssue> open)
    {
        var all = new LawfulLives(open);
        all.Cover();
        return ToCases(all._lives.Concat(all._doomed.GroupBy(one => one.Bug, StringComparer.Ordinal)
            .Select(same => same.MaxBy(one => one.Life.Stage.Length).Life)));
    }

    /// <summary>Lists the lives of a nightly. The seed chooses the arrivals and sequels of the long routes.</summary>
    public static List<GuardCase> ListLong(IReadOnlyList<KnownIssue> open, ulong seed)
    {
        var all = new LawfulLives(open);
        all.Cover();
        foreach (var (square, route) in Squares.SelectMany(_ => LongRoutes, (square, route) => (square, route)))
        {
            var size = (ulong)square.Arrivals.Length;
            all.Weave(square.World, square.Cross(route, (int)(seed % size), (int)(seed / size % size)));
        }

        return ToCases(all._lives.Concat(all._doomed.Select(one => one.Life)));
    }

    /// <summary>
    /// Returns a life that takes the steps which were cut off by a violation, after plain key changes. Returns null if
    /// none were, or if plain steps alone have failed.
    /// </summary>
    /// <param name="reached">The steps that were taken.</param>
    public static Life? FindRest(Life whole, Life reached) =>
        whole.IsCluster && reached.Depth < whole.Depth && reached.ListPrefixes().Exists(life => life.Step.IsTimed)
            ? whole.Simplify(reached.Depth)
            : null;

    private static List<GuardCase> ToCases(IEnumerable<Life> lives) =>
    [
        .. lives.Where(life => life.IsTimed).DistinctBy(life => $"{life}", StringComparer.Ordinal)
            .Select(life => new GuardCase(Family, $"{life}", Life.Parse(life.World), life)),
    ];

    private static Life Take(Life life, string steps) =>
        steps.Split(", ", StringSplitOptions.RemoveEmptyEntries).Aggregate(life, (done, step) => done.Then(step));

    private void Cover()
    {
        foreach (var square in Squares)
        {
            for (var row = 0; row < square.Arrivals.Length; row++)
                Weave(square.World, square.Cross(Rollout, row, row));
        }

        foreach (var steps in Histories)
            Weave(steps[0], steps[1..].Select(step => new Part(step, Rollout.Contains(step) ? step : "")));

        // The rollout has left out the phase with only the raft cutover. Rotations can be repeated, so one life does.
        foreach (var square in Squares.Where(square => square.World != Life.GroupCluster))
        {
            string[] route = [.. square.Arrivals.Skip(1).Select(_ => RotateRaft).Prepend(RotateStorage)];
            Weave(square.World, [new(Bootstrap, Bootstrap), new(Raft, Raft), .. square.Cross(route, 0, 1)]);
        }
    }

    /// <summary>Adds the life that takes these parts, and another for each part that triggers a bug.</summary>
    private void Weave(string world, IEnumerable<Part> parts)
    {
        var (life, plain) = (Life.Parse(world), Life.Parse(world));
        foreach (var (steps, instead) in parts)
        {
            var (next, spared) = (Take(life, steps), Take(life, instead));
            var bug = ListTriggered(next).Except(ListTriggered(spared), StringComparer.Ordinal).FirstOrDefault();
            if (bug is not null)
                _doomed.Add((bug, Shorten(steps, bug) ?? next));
            (life, plain) = (bug is null ? next : spared, Take(plain, instead));
        }

        _lives.Add(life);

        Life? Shorten(string steps, string bug) => Take(plain, steps) is { IsCluster: true } alone
            && ListTriggered(alone).Contains(bug, StringComparer.Ordinal) ? alone : null;
    }

    private IEnumerable<string> ListTriggered(Life life) => open
        .Where(issue => issue.Lives.Any(rule => !rule.Shows.IsEmpty && rule.IsTriggeredBy(life.FormatForTriggers())))
        .Select(issue => issue.Id);

    /// <param name="Instead">The plain key change among the steps, which later parts need; empty for none.</param>
    private sealed record Part(string Steps, string Instead);

    /// <summary>The dimensions of one kind of cluster. It has as many arrivals as sequels.</summary>
    private sealed record Square(string World, string[] Arrivals, string[] Sequels)
    {
        /// <summary>Gives each change of a route the next arrival and the next sequel, from these on.</summary>
        public IEnumerable<Part> Cross(string[] route, int arrival, int sequel) => route

            // elastickv has no raft cutover for several groups.
            .Where(change => change != Raft || World != Life.GroupCluster)
            .SelectMany((change, at) => (Part[])
            [
                new(Arrivals[(arrival + at) % Arrivals.Length].Replace("*", change, StringComparison.Ordinal), change),

                // The sequels turn the other way, so that they meet different arrivals.
                new(Sequels[(sequel + (at * (Sequels.Length - 1))) % Sequels.Length], ""),
            ]);
    }
}
