using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Holds a key change or a registration open, sends an intruder, and releases it.</summary>
/// <remarks>
/// <see cref="WindowHolds"/> opens the window. The outcome has each answer, and whether it waited for the
/// release. The step misses its aim if the operation was not caught, the leader changed, or the machine was so slow
/// that the nodes' own deadlines may have passed. The times are those with which elastickv was recorded.
/// </remarks>
internal sealed class Windows(StepContext step, ClusterStep.Window window)
{
    /// <summary>A window outlasts the latest answer by this many polls, so a busy machine lengthens it.</summary>
    private const int QuietPolls = 4, PollMilliseconds = 150;

    private const string NothingHeld = "nothing was held";

    private static readonly TimeSpan Period = StepContext.TimerPeriod;

    /// <summary>The calls that a follower refuses, and that therefore cannot disturb each other.</summary>
    private static readonly string[] FollowerCalls =
        ["bootstrap", "enable-storage", "enable-raft", "rotate-storage", "rotate-raft", "register who=n4 key=1"];

    private readonly KeyCalls _calls = new(step);
    private readonly Voters _voters = new(step);
    private readonly WindowStatuses _statuses = new(step, window);

    /// <summary>How long the window stays open unless every intruder is answered.</summary>
    private TimeSpan Length => window switch
    {
        // An attempt to register lasts 5 s.
        { Hold: Hold.Reply } => TimeSpan.FromSeconds(8),

        // A node that is paused or waits for its sidecar sends no heartbeats, and an election follows after 2 s.
        { Hold: Hold.Pause or Hold.Apply } => Period,
        _ => window.Intruder is ClusterStep.Clients or ClusterStep.Idle ? 2 * Period : Period,
    };

    private TimeSpan Timeout => Length + step.Timeout;

    private bool ChangesLeader => window.Intruder is ClusterStep.Lead or ClusterStep.KillLeader or ClusterStep.Reelect;

    public async Task TakeAsync()
    {
        await using var holds = new WindowHolds(step, window);
        var intruders = await PrepareIntrudersAsync(holds.Leader);
        var operation = window.Operation is KeyCall call ? await PrepareAsync("the call", call, holds.Leader) : null;

        // A node may learn of its last registration only at its timer's next turn.
        if (step.Life.Phase is not (LifePhase.Clear or LifePhase.Bootstrapped)
            && window is { Intruder: ClusterStep.Clients } or { Hold: Hold.Request })
            await Task.Delay(Period, TimeProvider.System, step.Stop);
        await holds.PrepareAsync();
        var key = window.IsUnregistered ? await RotateForFollowerAsync() : (uint?)null;
        var term = await FindTermAsync(holds.Leader);
        var deadline = window.Expires ? Period : Timeout;
        var isOpen = await holds.OpenAsync(operation is null ? null : () => operation.Send(deadline));
        term = operation is null ? await FindTermAsync(holds.Leader) : term;
        if (!isOpen)
            step.Miss(NothingHeld);
        if (isOpen && key is not null && await IsRegisteredAsync(key.Value))
            step.Miss("the leader had already registered");
        if (isOpen && window.Expires)
        {
            // The node counts a deadline from the call's arrival, so it ends there a little later.
            await holds.Answer!;
            await Task.Delay(Period / 3, TimeProvider.System, step.Stop);
        }

        if (isOpen && window.Intruder is ClusterStep.Reelect)
            await ReelectAsync(holds.Leader);
        if (isOpen)
            await _statuses.NoteRotationAsync(holds.Leader);
        var sent = isOpen ? intruders.ConvertAll(one => (Request: one, Answer: one.Send(Timeout))) : [];
        if (isOpen)
            await KeepOpenAsync(holds, [.. sent.Select(one => one.Answer)]);
        if (operation is not null)
            sent.Insert(0, (operation, holds.Answer!));
        var early = sent.ConvertAll(one => one.Answer.IsCompleted);

        // Nodes also ask for capabilities on a timer, so the request that was caught need not be the call's.
        if (window is { Hold: Hold.Fanout, Expires: false } && !ChangesLeader && early is [true, ..])
            step.Miss(NothingHeld);
        await holds.DisposeAsync();
        var answers = await Task.WhenAll(sent.Select(one => one.Answer));
        if (ChangesLeader)
            await RetryAsync(operation);
        else
        {
            await _statuses.CheckAsync(holds.Leader);
            Record([.. sent.Select((one, at) => (one.Request, early[at], answers[at]))], operation);
            if (await FindTermAsync(holds.Leader) != term && step.CanServe)
                step.Miss("the leader changed");
        }

        await FinishAsync(holds.Leader);
    }

    private async Task<Request> PrepareAsync(string name, KeyCall call, ScriptedNode node)
    {
        var (send, _) = await _calls.PrepareAsync(call, node);
        var request = default(Request);
        return request = new(name, timeout => KeyCalls.AnswerWithinAsync(SendAsync, timeout)) { Call = call };

        async Task<string> SendAsync(TimeSpan timeout)
        {
            var summary = await send(timeout);
            request!.Summary = call.IsCutover ? summary : null;
            return summary;
        }
    }

    private async Task<List<Request>> PrepareIntrudersAsync(ScriptedNode leader)
    {
        var follower = step.Nodes.Last(node => node != leader);
        return window.Intruder switch
        {
            KeyCall call => [await PrepareAsync("the second call", call, leader)],
            ClusterStep.Clients => await PrepareClientsAsync(follower),
            ClusterStep.Rewrite => [new("the rewrite", timeout => RewriteAsync(follower, timeout))],
            ClusterStep.Lead => [new("the transfer", _ => _voters.TransferAsync(leader, follower))],
            ClusterStep.KillLeader => [Ask("the restart", _ => _voters.RestartAsync([leader]))],
            ClusterStep.Reelect => [Ask("GetSidecarState", timeout => _statuses.AskAsync(leader.Encryption, timeout))],
            _ => [],
        };
    }

    private async Task<List<Request>> PrepareClientsAsync(ScriptedNode follower)
    {
        var clients = new WindowClients(step);
        var requests = (await clients.PrepareAsync()).ConvertAll(write => new Request(
            $"{write.Protocol} at {step.Nodes[write.Node].Id}", timeout => clients.SendAsync(write, timeout))
        {
            Write = write,
        });
        foreach (var (node, group) in step.Nodes.SelectMany(node => node.Ports.Select((_, group) => (node, group))))
        {
            var (admin, place) = (new EncryptionAdmin(node.Ports[group]), $"at {node.Id}, group {group + 1}");
            requests.Add(Ask($"GetCapability {place}", timeout => admin.GetCapabilityAsync(timeout, step.Stop)));
            requests.Add(Ask($"GetSidecarState {place}", timeout => _statuses.AskAsync(admin, timeout)));
            requests.Add(
                Ask($"ResyncSidecar {place}", timeout => admin.ResyncSidecarAsync(node.FullId, timeout, step.Stop)));
        }

        foreach (var words in FollowerCalls.Select(text => text.Split(' ')))
            requests.Add(await PrepareAsync($"{words[0]} at {follower.Id}", GuardSteps.ParseCall(words)!, follower));
        return requests;
    }

    /// <summary>
    /// Restarts the leader with the held entry in its log. No other voter can win with its vote, and as the new leader
    /// it commits nothing until the release, while its timers run.
    /// </summary>
    private async Task ReelectAsync(ScriptedNode leader)
    {
        await step.WaitAsync(async () =>
            await new LoggedKeyChanges(step, leader).FindNewAsync() is null ? "the call is not logged" : null);
        await _voters.RestartAsync([leader]);
        await _voters.LeadAsync(leader);
        await Task.Delay(Period, TimeProvider.System, step.Stop);
    }

    /// <summary>Starts a rewrite, and answers once it is over.</summary>
    private Task<string> RewriteAsync(ScriptedNode node, TimeSpan timeout) => Repeat.UntilAsync(
        async stop =>
        {
            var call = step.Scripted.Operations(node).RewriteAsync(rate: 0, timeout, stop);
            return await StepContext.AnswerAsync(call) is not LifeOutcome.Accepted and var refusal ? refusal
                : (await call).Error is not "" and var error ? ErrorSignature.Of(error)
                : (await call).Finished ? LifeOutcome.Accepted : StepContext.NoAnswer;
        },
        answer => answer != StepContext.NoAnswer,
        TimeSpan.FromMilliseconds(PollMilliseconds), timeout, TimeProvider.System, step.Stop);

    private static Request Ask(string name, Func<TimeSpan, Task> send) =>
        new(name, timeout => StepContext.AnswerAsync(send(timeout)));

    /// <summary>
    /// Leaves the leader unregistered for almost a second, and returns the key. The first rotation only finds the beat
    /// of the timer with which it registers.
    /// </summary>
    private async Task<uint> RotateForFollowerAsync()
    {
        var key = step.State.Audit.LastKeyId + 1;
        await RotateAsync(key);
        await Repeat.UntilAsync(
            _ => IsRegisteredAsync(key), TimeSpan.FromMilliseconds(20), step.Timeout, TimeProvider.System, step.Stop);
        await RotateAsync(key + 1);
        return key + 1;

        async Task RotateAsync(uint id)
        {
            var call = new KeyCall(KeyVerb.RotateStorage) { Key = id, Who = step.Subject.Id };
            await (await _calls.PrepareAsync(call, step.Leader)).Send(step.Timeout);
        }
    }

    private async Task<bool> IsRegisteredAsync(uint key)
    {
        var asking = step.Leader.Encryption.ResyncSidecarAsync(step.Leader.FullId, Period, step.Stop);
        return await StepContext.AnswerAsync(asking) == LifeOutcome.Accepted
            && (await asking).WriterRegistryForCaller.ContainsKey(key);
    }

    /// <summary>Returns the term in which the node leads, or null.</summary>
    private async Task<ulong?> FindTermAsync(ScriptedNode node) =>
        await node.FindStatusAsync(0, step.Timeout, step.Stop) is { State: RaftAdminState.Leader } status
            ? status.Term
            : null;

    private async Task KeepOpenAsync(WindowHolds holds, Task[] answers)
    {
        var began = TimeProvider.System.GetTimestamp();
        var endsEarly = answers is not [] && window.Hold != Hold.Reply;
        for (var (quiet, answered) = (0, 0); quiet < QuietPolls || Elapsed() < Length; quiet++)
        {
            await step.SleepAsync(PollMilliseconds);
            var count = answers.Count(answer => answer.IsCompleted);
            if (endsEarly && count == answers.Length)
                break;
            if (!ChangesLeader)
                await Task.WhenAll(holds.Responsive.Select(node => node.FindStatusAsync(0, Period, step.Stop)));
            (quiet, answered) = (count == answered ? quiet : 0, count);
        }

        if (Elapsed() > Length + Period)
            step.Miss("the machine was too slow to release the hold in time");

        TimeSpan Elapsed() => TimeProvider.System.GetElapsedTime(began);
    }

    private void Record(List<(Request Request, bool IsEarly, string Answer)> all, Request? operation)
    {
        foreach (var (request, isEarly, answer) in all)
        {
            // Which writes and queries of the clients get through is a race. The invariants judge their effects.
            if (request.Call is not null || window.Intruder is not ClusterStep.Clients)
            {
                step.Outcome.Add(LifeOutcome.Answer, $"{request.Name}: {answer}");
                step.Outcome.Add(LifeOutcome.Answer, isEarly ? [] : [$"{request.Name} waits for the release"]);
            }

            // After a pause, the calls race for the leader's lock.
            var reporter = window.Hold == Hold.Pause ? "one call" : request.Name;
            step.Outcome.Add(LifeOutcome.Answer, request.Summary is { } said ? [$"{reporter} reports {said}"] : []);
            if (answer == StepContext.NoAnswer && !(request == operation && window.Expires))
                step.Outcome.Add(LifeOutcome.Stuck, "a request gets no answer");
            if (window.Hold == Hold.Pause && isEarly && answer == LifeOutcome.Accepted
                && request.Call is { Verb: not (KeyVerb.State or KeyVerb.Resync) })
                step.Outcome.Add(LifeOutcome.Violations, LifeViolations.Unconfirmed);
            if (answer == LifeOutcome.Unimplemented
                && (request == operation || window.Intruder is not ClusterStep.Clients))
                step.Lack(request.Call is { } call ? KeyCall.Spell(call.Verb) : "rewrite");
        }

        var accepted = all.FindAll(one => one.Answer == LifeOutcome.Accepted);
        var claimed = accepted.Where(one => !KeyChangeCall.FoundActive(one.Request.Summary))
            .Select(one => one.Request.Call).OfType<KeyCall>().ToList();
        if (claimed is [var first, var second] && first.Excludes(second))
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.ChangedTwice);

        // A call that was answered before the writes were sent binds them too.
        foreach (var (request, _, _) in accepted.Where(one => one.IsEarly || one.Request.Call is null))
            Acknowledge(request);
        foreach (var (request, _, _) in accepted.Where(one => !one.IsEarly && one.Request.Call is not null))
            Acknowledge(request);
    }

    private void Acknowledge(Request request)
    {
        if (request.Call is { } call)
            _calls.Acknowledge(call);
        if (request.Write is not { } write)
            return;

        // The audit names the key under which each of its values is sealed. After a pause, that is a race.
        var isAudited = write.Protocol is ClientWrite.Raw or ClientWrite.Redis && window.Hold != Hold.Pause;
        step.State = step.State with
        {
            Audit = isAudited ? step.State.Audit.Acknowledge(write.Name, write.Bytes) : step.State.Audit,
            ClientWrites = step.State.ClientWrites.Add(write),
        };
    }

    /// <summary>Repeats a call whose leader has changed. Only then is its effect certain.</summary>
    private async Task RetryAsync(Request? operation)
    {
        await _voters.LeadAsync(step.Nodes[0]);
        await step.SettleAsync(awaitsRegistration: true);
        await _statuses.CheckAsync(step.Leader);
        if (operation?.Call is not { } call || !step.CanServe)
            return;
        var (send, _) = await _calls.PrepareAsync(call, step.Leader);
        step.Outcome.Add(LifeOutcome.Answer, $"the repeated call: {await StepContext.AnswerAsync(send(step.Timeout))}");
    }

    /// <summary>Waits for a startup rotation to end, and notes the cutovers of calls that got no answer.</summary>
    private async Task FinishAsync(ScriptedNode leader)
    {
        if (window.Operation is ClusterStep.RestartFollower { Rotates: true }
            && DecodedDisk.ReadSidecar(step.State.Subject) is { } old && !ChangesLeader)
        {
            await step.WaitAsync(async () => await leader.ReadSidecarAsync(step.Stop) is { } now
                && now.ActiveStorage != old.ActiveStorage && now.ActiveRaft != old.ActiveRaft
                    ? null
                    : "the keys are not rotated on startup");
        }

        await step.SettleAsync(awaitsRegistration: false);
        var sidecar = await leader.ReadSidecarAsync(step.Stop);
        if (sidecar?.StorageEnvelopeActive == true)
            _calls.Acknowledge(new(KeyVerb.EnableStorage));
        if (sidecar?.RaftCutover > 0)
            _calls.Acknowledge(new(KeyVerb.EnableRaft));
        await step.SettleAsync(awaitsRegistration: true);
    }

    /// <param name="Send">Sends it with a timeout, and returns the answer.</param>
    private sealed record Request(string Name, Func<TimeSpan, Task<string>> Send)
    {
        public KeyCall? Call { get; init; }

        public ClientWrite? Write { get; init; }

        /// <summary>What the reply to a cutover says.</summary>
        public string? Summary { get; set; }
    }
}
