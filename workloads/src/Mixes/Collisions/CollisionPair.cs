using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>Two requests that are sent simultaneously, with their setup and follow-up requests.</summary>
internal sealed record CollisionPair(
    CollisionSubject Subject,
    ImmutableArray<CollisionStep> Setup,
    CollisionStep First,
    CollisionStep Second,
    ImmutableArray<CollisionStep> After)
{
    public PairName Name { get; } = PairName.Of(Subject.Name, First.Kind.Name, Second.Kind.Name);

    /// <summary>The race table entries of the two requests, or one entry if a request races against itself.</summary>
    public required ImmutableArray<CollisionRow> Rows { get; init; }

    /// <summary>Whether either request comes from a user's race file.</summary>
    public bool IsAdded => Rows.Any(row => row.Origin is not null);

    /// <summary>Lists a workload's pairs of racing requests, except those excluded by known issues.</summary>
    public static List<CollisionPair> ListAll(
        MixedWorkload workload, ImmutableArray<Avoidance> avoid, ImmutableArray<RaceFile> races)
    {
        if (workload.Collisions is not { } table)
            return [];
        var commands = avoid.SelectMany(avoided => avoided.Commands).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var patterns = avoid.SelectMany(avoided => avoided.Pairs).Select(PairName.Parse).ToList();
        var kinds = new Dictionary<string, RequestKind>(StringComparer.Ordinal);
        return
        [
            .. from subject in RaceTable.Read(table, races)
               from first in subject.Rows.Index()
               from second in subject.Rows.Skip(first.Index)
               where !(first.Item.IsPassive && second.IsPassive)
               let pair = Create(subject, first.Item, second)
               where !patterns.Exists(pattern => pattern.Matches(pair.Name))
               where !pair.Setup.Concat([pair.First, pair.Second, .. pair.After])
                   .Any(step => step.Kind.Commands.Any(commands.Contains))
               select pair,
        ];

        CollisionPair Create(CollisionSubject subject, CollisionRow first, CollisionRow second)
        {
            CollisionStep?[] reads = [ReadOf(first, false), ReadOf(second, subject.IsCrossed)];
            return new(
                subject,
                [.. subject.Setup.Select(request => Step(request))],
                Step(first.Request),
                Step(second.Request, subject.IsCrossed),
                [
                    .. subject.After.Select(request => Step(request)).Concat(reads.OfType<CollisionStep>())
                        .DistinctBy(step => (step.Request, step.IsCrossed)),
                ])
            {
                Rows = first == second ? [first] : [first, second],
            };
        }

        CollisionStep? ReadOf(CollisionRow row, bool isCrossed) => row.Read is null ? null : Step(row.Read, isCrossed);

        CollisionStep Step(string request, bool isCrossed = false)
        {
            if (!kinds.TryGetValue(request, out var kind))
                kinds[request] = kind = workload.KindOf(table.Create(RaceSample.Group, request, RaceSample.Fill));
            return new CollisionStep(request, kind, isCrossed);
        }
    }
}
