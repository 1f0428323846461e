using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>Derives each data key's active period from the timeline's bootstrap, rotations and cutovers.</summary>
internal static class DataKeyLives
{
    public static IEnumerable<DataKeyLife> Of(ImmutableArray<RunEvent> timeline, RunVerdict verdict) =>
    [
        .. Of(timeline, verdict, "storage", RolloutAction.RotateStorage, Phase.Phase1, "rows"),
        .. Of(timeline, verdict, "raft", RolloutAction.RotateRaft, Phase.Phase2, "entries"),
    ];

    private static IEnumerable<DataKeyLife> Of(ImmutableArray<RunEvent> timeline, RunVerdict verdict, string purpose, string rotation, string sealing, string sealedThings)
    {
        var cutover = TimeOf(timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Phase && happened.Name == sealing));
        var made = timeline
            .Where(happened => happened.Kind == RunEventKind.RolloutEnd && (happened.Name == RolloutAction.Bootstrap || happened.Name == rotation))
            .Select(happened => (At: PageContent.Seconds(happened.Time), Key: KeyOf(happened.Data as RolloutEnded, purpose)))
            .Where(key => key.Key is not null)
            .ToList();
        for (var i = 0; i < made.Count; i++)
        {
            var (id, until) = (
                made[i].Key!.Value.ToString(CultureInfo.InvariantCulture),
                i + 1 < made.Count ? made[i + 1].At : (double?)null);
            var from = cutover is null || until <= cutover ? null : (double?)Math.Max(made[i].At, cutover.Value);
            yield return new DataKeyLife(purpose, id, made[i].At, from, until, Opened(verdict, string.Create(CultureInfo.InvariantCulture, $"opened-{sealedThings}-key-{id}")));
        }
    }

    private static long Opened(RunVerdict verdict, string count) => verdict.Results.Select(result => result.Looked.GetValueOrDefault(count)).DefaultIfEmpty().Max();

    private static double? TimeOf(RunEvent? happened) => happened is null ? null : PageContent.Seconds(happened.Time);

    private static uint? KeyOf(RolloutEnded? end, string purpose) => purpose == "storage" ? end?.StorageKey : end?.RaftKey;
}
