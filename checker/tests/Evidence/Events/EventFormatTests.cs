using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Evidence.Events;

/// <summary>
/// Each event with its optional fields and without them, as a timeline stores it and a person reads it.
/// </summary>
internal sealed class EventFormatTests
{
    private static readonly PointSite Site = new("kv/fsm.go:Apply:1", "kv/fsm.go", 7);

    private static readonly ImmutableSortedDictionary<uint, ushort> Own =
        ImmutableSortedDictionary<uint, ushort>.Empty.Add(1, 2).Add(3, 0);

    private static readonly ImmutableSortedDictionary<uint, uint> Registered =
        ImmutableSortedDictionary<uint, uint>.Empty.Add(1, 2).Add(3, 1);

    private static readonly ImmutableSortedDictionary<string, SetupResult> Workloads =
        ImmutableSortedDictionary<string, SetupResult>.Empty.Add("bank", SetupResult.Ready);

    private static EventData[] Events =>
    [
        new ActionBegan("export", Phase.Phase1, []), new ActionEnded(true, "exit 0"), new ActionEnded(false, "exit 1"),
        .. Enum.GetValues<AdminResult>().Select(one => new AdminReplied(one) { Status = "Internal", Message = "why" }),
        new CallsRaced(4, 9), new CaptureMissed("f1", "why"), new ClientsSetUp(Workloads),
        new ClientsSetUp(Workloads) { WritesGoToLeader = true }, new DiskCallsExecuted("recovery", [Site.Name]),
        .. Enum.GetValues<Effect>().Select(effect => new EffectObserved(effect, 3)),
        new EpochsKept(Own, Registered), new FaultBegan("f1"), new FaultEnded("f1", null), new FaultEnded("f1", "late"),
        new FaultSkipped("f1", "kill", "why"), new DecryptionFailed("tag mismatch", 2),
        .. Enum.GetValues<FaultOutcome>().Select(outcome => new FaultWitnessed("f1", outcome, "why")),
        new GroupLeaderSeen(2), new GroupsProbed([], null), new GroupsProbed([2, 3], true),
        new GroupsUnavailable([2, 3], 5), new JoinedWithoutKeys("n4", 9),
        new KeyServiceCounted(2, 5), new ServiceKeyRotated(),
        new KeyChangeAcknowledged("probe", EncryptionEntryKind.Rotation, 3, 9),
        new KeyOperationCaptured(KeyPromise.Retired, "retired", 2), new KeysNotRewrapped([1, 2], [], true),
        new KeysNotRewrapped([1], [2, 3], false), new KeysReported("probe", 1, 2, [2, 1]) { StorageEnvelope = false },
        new KeysReported("probe", 1, 2, [1, 2]) { StorageEnvelope = true, RaftCutover = 9, Epochs = Registered },
        new KeysReported("probe", 1, 2, [1, 2]), new KilledAtPoint(Site), new KilledAtPoint(Site) { InRecovery = true },
        new KilledAtPoint(Site) { PowerLost = true }, new MemberChangeAcknowledged("n4", true, 9),
        new MemberChangeAcknowledged("n4", false, 9) { Group = 2 },
        .. Enum.GetValues<MemberRole>().Select(role => new MembershipChanged("n4", role, null)),
        new MembershipChanged("n4", MemberRole.Voter, "why"), new NodeExited(137, "why"), new NodeExited(null, "why"),
        new NodeProfiled(1500, 2), new NodeProfiled(1500, 2) { UnimplementedCalls = ["Rewrap", "Retire"] },
        .. Enum.GetValues<StartResult>().Select(result => new NodeStarted(result) { ExitCode = 1, Message = "why" }),
        new NodeTampered("empty"), new PlanBegan(false, [], []), new PlanStuck(30, []),
        new PlanStuck(30, ["a leader", "a snapshot"]),
        .. Enum.GetValues<ProbeResult>().Select(result => new ProbeAnswered(result, "answer") { Probe = "probe" }),
        new QuietPeriodSkipped("q1", "why"), new QuorumObserved(9, [9, 7]),
        .. Enum.GetValues<RaftChange>().Select(change => new RaftObserved(change, 2)),
        new RemovedMemberLeads(5), new ReplicaObserved(7, 9, 5, 1), new ReplicaObserved(7, 9, 5, 1) { Group = 2 },
        new RequestDropped("SCAN"), new ResourcesMeasured(new() { Descriptors = 9, Threads = 4 }),
        new ResourcesMeasured(new() { Goroutines = 50, HeapBytes = 4096 }), new RolloutAttempted(null, null),
        new RolloutAttempted("Internal", "why"), new RolloutEnded(RolloutResult.Unsupported),
        .. Enum.GetValues<RolloutResult>().Select(result => new RolloutEnded(result) { Attempts = 2, Note = "note" }),
        new RunSubject("docker", "elastickv"), new SettingSeen("tables"), new SidecarKept("{}", 9),
        new KeysListed("{}") { Retires = 2 },
        new SidecarObserved("n1", Own, null), new SidecarObserved("n1", Own, 9), new SleptAtPoints([new(Site, 5)]),
        new SnapshotInstalled(9, 4), new StepDropped("rewrap", "why"), new StoreFull(0), new SuiteStalled(2),
        new TimeOfDay(DateTimeOffset.UnixEpoch), new WaitExpired("w1", "a leader"), new WorkloadSkipped("bank", "why"),
        new WorkaroundUsed("wait", "U-01") { SidecarIndex = 9, Keys = [1, 3], Failure = "why" },
        new WorkaroundUsed("wait", "U-01") { Refusal = "why", Fallback = "no node restarts" },
    ];

    [Test]
    public void Every_type_has_an_example() => Assert.That(
        Events.Select(data => data.GetType()).Distinct(),
        Is.EquivalentTo(typeof(EventData).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(EventData)))));

    [Test]
    public void An_event_reads_the_same_after_it_was_stored() => Events.Select(data =>
    {
        using var line = new MemoryStream();
        using (var json = new Utf8JsonWriter(line))
        {
            json.WriteStartObject();
            EventDataJson.Write(json, data);
            json.WriteEndObject();
        }

        var stored = JsonNode.Parse(line.ToArray())!;
        var read = EventDataJson.Read((string)stored["type"]!, JsonSerializer.SerializeToUtf8Bytes(stored["data"]));
        Assert.That(read?.Describe(), Is.EqualTo(data.Describe()));
        return $"{stored["type"]}: {data.Describe()}";
    }).AssertSnapshot();
}
