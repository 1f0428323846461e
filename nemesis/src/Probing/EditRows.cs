using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Tests that an envelope is bound to its key, version and header (spec §2.4, §2.7).</summary>
internal sealed record EditRows : SpoiltDiskFault
{
    private const string Older = "version 1", Newer = "version 2";
    private const string RowPrefix = RowNames.RedisString + RedisProbes.Prefix;

    /// <summary>
    /// The key of the unedited control row. It is very long, to test that the AAD covers the whole key.
    /// </summary>
    private static readonly string Intact = "intact".PadRight(1_500, '.');

    /// <summary>
    /// The keys to tamper with: two per edit, because a row that spans two file blocks cannot be edited in place.
    /// </summary>
    private static readonly ImmutableArray<(RowEdit Edit, string Key)> Keys =
        [.. from copy in "ab" from edit in RowEdit.All.Index() select (edit.Item, $"row-{edit.Index}{copy}")];

    internal override FaultDescription Description => new()
    {
        Name = "edit-rows",
        Group = FaultGroup.Disk,
        Summary = "Moves, swaps and relabels encrypted rows in a stopped node's store, makes it the leader, and later "
            + "replaces it. Each read of such a row must fail, and the metrics must count it.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Wipes | FaultTraits.TransfersLeadership,
        After = RolloutAction.EnableStorageEnvelope,
        Proof = new("cleared-state-served"),
    };

    public override ImmutableArray<Witness> Witnesses() => [Prober.Witness];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RejoinTime);

    protected override async Task<string?> HurtAsync(
        FaultScene scene, string node, CancellationToken cancellationToken) =>
        CanSpare(scene, node)
            ? await new Prober(scene, Name, scene.Node(node), cancellationToken)
                .RunAsync(prober => prober.WithoutClientsAsync(() => ProbeAsync(prober)))
            : null;

    private static async Task WriteAsync(Prober prober)
    {
        var leader = await prober.FindLeaderAsync();
        foreach (var (_, key) in Keys)
        {
            await prober.SetAsync(leader, key, Older);
            await prober.SetAsync(leader, key, Newer);
        }

        await prober.SetAsync(leader, Intact, Newer);
        await prober.CatchUpAsync();
    }

    private static List<(RowEdit Edit, string Key, StoredRow Row, byte[] Value)> PlanEdits(DiskImage image)
    {
        var rows = DiskEdits.FindRows(image, Encoding.ASCII.GetBytes(RowPrefix + "row-"))
            .OrderByDescending(row => row.CommitTimestamp)
            .DistinctBy(row => Convert.ToHexString(row.Key.Span), StringComparer.Ordinal)
            .ToLookup(row => Encoding.ASCII.GetString(row.UserKey.Span[RowPrefix.Length..]), StringComparer.Ordinal);
        var edits =
            from one in Keys
            let versions = rows[one.Key].ToList()
            let other = rows.FirstOrDefault(key => key.Key != one.Key)?.First()
            where versions.Count >= 2 && other is not null
            select (one.Edit, one.Key, Row: versions[0],
                Value: one.Edit.Apply(
                    versions[0].Value.ToArray(), versions[^1].Value.ToArray(), other.Value.ToArray()));
        return [.. edits.Where(edit => edit.Value.Length == edit.Row.Value.Length).DistinctBy(edit => edit.Edit)];
    }

    private async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        await WriteAsync(prober);
        await scene.Keeper.TakeDownAsync(target, grace: null, stop);
        var image = await target.CaptureAsync($"{Name}-{scene.Time.GetTimestamp()}", stop);
        image = SqliteCheckpoints.Checkpoint(RenamedFiles.Recognize(image));
        var edits = PlanEdits(image);
        if (edits.Count < RowEdit.All.Length)
            throw new TimeoutException($"the rows to edit were not found in the store of {target.Id}");
        var edited = DiskEdits.ReplaceValues(image, [.. edits.Select(edit => (edit.Row, edit.Value))]);
        await StartWithAsync(scene, target, edited, "edited rows", stop);
        try
        {
            var answers = await prober.AsLeaderAsync(() =>
                Task.WhenAll(
                    edits.Select(edit => edit.Key).Append(Intact).Select(key => prober.GetAsync(target, key))));
            if (answers[^1].Answer != Newer)
                throw new TimeoutException($"{target.Id} did not serve an intact row: {answers[^1].Answer}");
            if (answers[edits.FindIndex(edit => edit.Edit.Probe is null)].Answer == Newer)
                throw new TimeoutException($"{target.Id} rebuilt its store before the rows were read");
            foreach (var (edit, answer) in edits.Zip(answers).Where(pair => pair.First.Edit.Probe is not null))
                prober.Record(target, edit.Edit.Probe!, answer);
            await MetricProbes.RunAsync(prober, answers.Any(answer => answer.Result == ProbeResult.Refused));
        }
        finally
        {
            // As the leader, it could pass its rows on in a snapshot.
            await Leadership.MakeFollowerAsync(scene, target, stop);
        }
    }
}
