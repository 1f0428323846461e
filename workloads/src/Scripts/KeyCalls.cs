using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Sends the admin calls of a life, alone or overlapping.</summary>
internal sealed class KeyCalls(StepContext step)
{
    private const int OverlapMilliseconds = 250;

    private uint _lastKey = Math.Max(2, step.State.Audit.LastKeyId), _newKeys;

    /// <summary>Sends a prepared call with a timeout, and returns what its reply says.</summary>
    /// <exception cref="GrpcException">The call is refused, or gets no answer.</exception>
    public delegate Task<string> Prepared(TimeSpan timeout);

    /// <summary>
    /// Returns a call's answer. The errors at the end of a deadline race, so all are called no answer.
    /// </summary>
    public static async Task<string> AnswerWithinAsync(Prepared call, TimeSpan deadline)
    {
        var began = TimeProvider.System.GetTimestamp();
        var answer = await StepContext.AnswerAsync(call(deadline));
        return answer != LifeOutcome.Accepted && TimeProvider.System.GetElapsedTime(began) > 0.9 * deadline
            ? StepContext.NoAnswer
            : answer;
    }

    public async Task SendAsync(KeyCall call)
    {
        var (send, change) = await PrepareAsync(call, step.Leader);
        step.Outcome.Add(LifeOutcome.Answer, await send(step.Timeout));
        Acknowledge(call, change);
        if (call.AwaitsTimers)
            await step.RunOutTimersAsync(StepContext.TimerPeriod);
    }

    public async Task RepeatAsync(ClusterStep.Repeat repeat)
    {
        var (_, sent) = step.State.Changes.LastOrDefault(
            one => repeat.Verb is null ? !one.Call.IsCutover : one.Call.Verb == repeat.Verb);
        if (sent is null)
        {
            step.Outcome.Add(LifeOutcome.Answer, "there was no call to repeat");
            return;
        }

        if (repeat.TakesNewId)
            sent = sent with { Storage = Renumber(sent.Storage), Raft = Renumber(sent.Raft) };
        await sent.SendAsync(step.Leader.Encryption, step.Timeout, step.Stop);

        DataKey? Renumber(DataKey? key) => key is null ? null : new(++_lastKey, key.Wrapped);
    }

    public async Task RotateOftenAsync(int times)
    {
        for (var turn = 1; turn <= times && step.CanServe && !step.IsStalled; turn++)
        {
            await SendAsync(new(KeyVerb.RotateStorage));
            await SendAsync(new(KeyVerb.RotateRaft));
            await new LifeClient(step).WriteAsync($"-{turn}");
        }
    }

    public async Task<Change> PrepareChangeAsync(KeyCall call) =>
        new(call, (await PrepareAsync(call, step.Leader)).Change!);

    /// <summary>Sends a key change that may fail, and returns whether it is accepted.</summary>
    public async Task<bool> TryAsync(Change change)
    {
        var sending = change.Sent.SendAsync(step.Leader.Encryption, step.Timeout, step.Stop);
        change.Answer = await StepContext.AnswerAsync(sending);
        return change.Answer == LifeOutcome.Accepted;
    }

    /// <summary>Sends a key change anew until it is accepted or the leader has applied it. Null is none.</summary>
    public Task FinishAsync(Change? change) => change is null ? Task.CompletedTask : step.WaitAsync(async () =>
    {
        if (change.Answer == LifeOutcome.Accepted || change.IsIn(await step.Leader.ReadSidecarAsync(step.Stop))
            || await TryAsync(change = await PrepareChangeAsync(change.Call)))
        {
            Acknowledge(change.Call, change.Sent);
            return null;
        }

        return new PendingWait("the call keeps failing", "the call was not accepted", change.Answer);
    });

    /// <summary>
    /// Overlaps two calls by pausing a follower so that the first blocks. The follower is first promoted to voter,
    /// unless that call is a cutover, which also waits for learners.
    /// </summary>
    public async Task OverlapAsync(ClusterStep.Overlap overlap)
    {
        var (first, second, cancels) = overlap;
        if (!first.IsCutover)
            await new NodeStarts(step).PromoteAsync();
        var (stalled, _) = await PrepareAsync(first, step.Leader);
        var (other, _) = await PrepareAsync(second, step.Leader);
        await step.Subject.Node.PauseAsync(step.Stop);
        var firstAnswer = StepContext.AnswerAsync(stalled(step.Timeout));
        await step.SleepAsync(OverlapMilliseconds);
        var secondAnswer =
            StepContext.AnswerAsync(other(cancels ? TimeSpan.FromMilliseconds(OverlapMilliseconds / 2) : step.Timeout));
        await step.SleepAsync(OverlapMilliseconds);
        var order = secondAnswer.IsCompleted ? "at once" : "after the first";
        await step.Subject.Node.ResumeAsync(step.Stop);
        var answers = await Task.WhenAll(firstAnswer, secondAnswer);
        step.Outcome.Add(LifeOutcome.Answer, $"first call: {answers[0]}");
        step.Outcome.Add(LifeOutcome.Answer, cancels ? [] : [$"second call, {order}: {answers[1]}"]);
        if (answers[0] == StepContext.NoAnswer)
            step.Outcome.Add(LifeOutcome.Stuck, "the first call gets no answer");
        foreach (var (_, call) in answers.Zip([first, second]).Where(one => one.First == LifeOutcome.Accepted))
            Acknowledge(call);
    }

    /// <summary>Notes an accepted call. After a cutover, no new value may be stored in cleartext.</summary>
    /// <param name="sent">The key change that was sent, if it can be repeated.</param>
    public void Acknowledge(KeyCall call, KeyChangeCall? sent = null)
    {
        if (sent is not null)
            step.State = step.State with { Changes = step.State.Changes.Add((call, sent)) };
        if (call.IsCutover)
            step.State =
                step.State with { Audit = step.State.Audit.Reach(call.IsOfRaft ? Phase.Phase2 : Phase.Phase1) };

        // The id of a retired key is in use again.
        if (call is { Verb: KeyVerb.RotateStorage or KeyVerb.RotateRaft or KeyVerb.Register, Key: { } id })
        {
            var audit = step.State.Audit;
            step.State = step.State with { Audit = audit with { Retired = audit.Retired.Remove(id) } };
        }
    }

    /// <summary>Chooses a call's arguments from the sidecar of the node that will get it.</summary>
    public async Task<(Prepared Send, KeyChangeCall? Change)> PrepareAsync(KeyCall call, ScriptedNode node)
    {
        var (stop, port) = (step.Stop, node.Ports[call.Group - 1]);
        var (admin, operations) = (new EncryptionAdmin(port), step.Scripted.Operations(node));
        var sidecar = await node.ReadSidecarAsync(stop) ?? step.State.LastSidecar;
        var active = (call.IsOfRaft ? sidecar?.ActiveRaft : sidecar?.ActiveStorage) ?? 0;
        var who = KeyCall.ResolveNode(call.Who ?? (call.Verb == KeyVerb.Add ? "n2" : node.Id));
        var writer = new WriterRegistryEntry
        {
            FullNodeId = ulong.TryParse(who, out var number) ? number : FullNodeId.Of(who),
            LocalEpoch = call.Epoch ?? sidecar?.Keys.GetValueOrDefault(active)?.LocalEpoch ?? 0,
        };
        if (CreateChange(call, writer) is { } change)
            return (async timeout => (await change.SendAsync(admin, timeout, stop)).Summary ?? LifeOutcome.Accepted,
                change);
        var oldest = sidecar?.Keys.FirstOrDefault(one => one.Value.Purpose == KeyPurpose.Raft == call.IsOfRaft).Key;
        var retired = call.Key ?? oldest ?? 0;

        // No Raft member answers at these addresses, but they are the cluster's own.
        string[] absent = [node.Addresses.S3, node.Addresses.Dynamo, node.Addresses.Redis];
        return (timeout => call.Verb switch
        {
            KeyVerb.Register => DescribeAsync(admin.RegisterWriterAsync(call.Key ?? active, writer, timeout, stop)),
            KeyVerb.Rewrap => AcceptAsync(operations.RewrapAsync(timeout, stop), audit =>
                audit with { IsRewrapped = audit.IsRewrapped || HasNextKek(node) }),
            KeyVerb.Add => AddAbsentAsync(new(port), who, absent[call.Port], timeout),
            KeyVerb.State => DescribeAsync(admin.GetSidecarStateAsync(timeout, stop)),
            KeyVerb.Resync => DescribeAsync(admin.ResyncSidecarAsync(writer.FullNodeId, timeout, stop), reply =>
                $"epochs {string.Join(", ", reply.WriterRegistryForCaller.OrderBy(row => row.Key))}"),
            _ => AcceptAsync(operations.RetireAsync(retired, timeout, stop), audit =>
                audit with { Retired = audit.Retired.Add(retired) }),
        }, null);
    }

    private static async Task<string> DescribeAsync<T>(Task<T> call, Func<T, string>? describe = null)
    {
        var reply = await call;
        return describe?.Invoke(reply) ?? LifeOutcome.Accepted;
    }

    /// <summary>Adds a learner. A refusal that names its address shows that the node has asked it first.</summary>
    private async Task<string> AddAbsentAsync(RaftAdmin raft, string id, string address, TimeSpan timeout)
    {
        try
        {
            return await DescribeAsync(raft.AddLearnerAsync(id, address, timeout, step.Stop));
        }
        catch (GrpcException error) when (error.Message.Contains(address, StringComparison.Ordinal))
        {
            step.Outcome.RefusesAbsentMember = true;
            throw;
        }
    }

    /// <summary>Awaits a key operation, and notes what the disks must show once it is accepted.</summary>
    private async Task<string> AcceptAsync(Task call, Func<LifeAudit, LifeAudit> promise)
    {
        await call;
        step.State = step.State with { Audit = promise(step.State.Audit) };
        return LifeOutcome.Accepted;
    }

    private bool HasNextKek(ScriptedNode node) => step.Cluster.Abilities.ReplacesKek
        && (node == step.Subject ? step.State.Flags : new NodeStarts(step).ChooseLeaderFlags()).Keks == KekFiles.Both;

    private KeyChangeCall? CreateChange(KeyCall call, WriterRegistryEntry writer)
    {
        var members = call.Who is null ? step.Nodes.Select(node => node.FullId) : [writer.FullNodeId];
        var writers = members.Concat(Enumerable.Range(1, call.OtherWriters).Select(id => (ulong)id))
            .Select(id => new WriterRegistryEntry { FullNodeId = id, LocalEpoch = writer.LocalEpoch });
        var rotation = new KeyChangeCall(EncryptionEntryKind.Rotation, [writer]);
        return call.Verb switch
        {
            KeyVerb.Bootstrap => new(EncryptionEntryKind.Bootstrap, [.. writers])
            {
                Storage = CreateKey(call.Key ?? 1, call.Dek, call.Size),
                Raft = CreateKey(call.RaftKey ?? 2, call.RaftDek, call.RaftSize),
            },
            KeyVerb.EnableStorage => new(EncryptionEntryKind.EnableStorageEnvelope, [writer]),
            KeyVerb.EnableRaft => new(EncryptionEntryKind.EnableRaftEnvelope, [writer]),
            KeyVerb.RotateStorage => rotation with { Storage = CreateKey(call.Key ?? ++_lastKey, call.Dek, call.Size) },
            KeyVerb.RotateRaft => rotation with { Raft = CreateKey(call.Key ?? ++_lastKey, call.Dek, call.Size) },
            _ => null,
        };

        DataKey CreateKey(uint id, uint? number, int? size)
        {
            const uint KeysPerStep = 1000;
            var keys = step.Life.Has(KeyVerb.Rewrap) && step.State.Audit.HasUsedNextKek
                ? step.State.Keys with { Kek = step.Cluster.NextKek }
                : step.State.Keys;
            var wrapped = number is { } known && call.Edges is null
                ? step.State.Audit.FindWrapped(known) ?? keys.Wrap(known)
                : keys.Wrap((KeysPerStep * (uint)step.Life.Depth) + ++_newKeys, call.Edges);
            return new(
                id, size is { } length ? wrapped.ToArray().Concat(new byte[length]).Take(length).ToArray() : wrapped);
        }
    }

    /// <summary>A key change with all its arguments, whose outcome may stay open for a while.</summary>
    public sealed record Change(KeyCall Call, KeyChangeCall Sent)
    {
        public string? Answer { get; set; }

        public bool IsIn(Sidecar? sidecar) => sidecar is not null && Call.Verb switch
        {
            KeyVerb.EnableStorage => sidecar.StorageEnvelopeActive,
            KeyVerb.EnableRaft => sidecar.RaftCutover != 0,
            _ => sidecar.Keys.ContainsKey((Sent.Storage ?? Sent.Raft)!.Id),
        };
    }
}
