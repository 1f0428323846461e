using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Holds the cluster, state and outcome of the current step, and provides waits with timeouts.
/// </summary>
internal sealed class StepContext(ScriptedCluster cluster, TableSteps table)
{
    public const string NoAnswer = LifeOutcome.NoAnswer;

    private const int MaxPauseMilliseconds = 60;

    /// <summary>
    /// Longer than the slowest timer that can end a node: elastickv registers its epoch every second.
    /// </summary>
    public static readonly TimeSpan TimerPeriod = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(1), ExitTimeout = TimeSpan.FromSeconds(10);

    public required LifeState State { get; set; }

    public required CancellationToken Stop { get; init; }

    /// <summary>The timeout of each call and wait, shortened after the step's first timeout.</summary>
    public required TimeSpan Timeout { get => IsStalled ? ShortTimeout : field; init; }

    /// <summary>Whether a call or a wait of this step has timed out.</summary>
    public bool IsStalled => Outcome[LifeOutcome.Stuck].Count > 0;

    public LifeOutcome Outcome { get; } = new();

    /// <summary>The reply to the row of a table; null if none came in time.</summary>
    public JsonNode? Reply { get; set; }

    /// <summary>The files from which this step has started the subject; null if it has not.</summary>
    public DiskImage? StartedFrom { get; set; }

    /// <summary>The nodes that have reported in this step that their rewrite has ended without an error.</summary>
    public HashSet<ScriptedNode> Rewritten { get; } = [];

    public ScriptedCluster Scripted => cluster;

    public TableSteps Table => table;

    public ICluster Cluster => cluster.Cluster;

    public ImmutableArray<ScriptedNode> Nodes => cluster.Nodes;

    public Life Life => State.Life!;

    /// <summary>The node that faults strike and whose disk is audited.</summary>
    public ScriptedNode Subject => Nodes[^1];

    public ScriptedNode Leader => cluster.Leader;

    /// <summary>Whether the first node runs and no node has failed.</summary>
    public bool CanServe => Nodes[0].IsRunning && !Nodes.Any(node => node.HasFailed);

    /// <summary>Formats a gRPC error without addresses, ids and log positions.</summary>
    public static string Describe(GrpcException error) => error.Status switch
    {
        GrpcStatus.DeadlineExceeded or GrpcStatus.Canceled => NoAnswer,

        // A server resets the stream when the deadline ends, which races with the client's own timer.
        GrpcStatus.Unavailable when error.Message.Contains("reset the stream", StringComparison.Ordinal) => NoAnswer,
        GrpcStatus.Unimplemented => LifeOutcome.Unimplemented,
        _ => $"{error.Status}: {ErrorSignature.Of(error.Message)}",
    };

    /// <summary>Awaits a call, and returns <see cref="LifeOutcome.Accepted"/> or its error.</summary>
    public static async Task<string> AnswerAsync(Task call)
    {
        try
        {
            await call;
            return LifeOutcome.Accepted;
        }
        catch (GrpcException error)
        {
            return Describe(error);
        }
    }

    public Task SleepAsync(int milliseconds) =>
        Task.Delay(TimeSpan.FromMilliseconds(milliseconds), TimeProvider.System, Stop);

    /// <summary>Polls until nothing is pending or a node has failed. A time-out is recorded in the outcome.</summary>
    /// <param name="findPending">Returns what has not happened yet, or null.</param>
    public Task WaitAsync(Func<Task<string?>> findPending) =>
        WaitAsync(async () => await findPending() is { } fact ? new PendingWait(fact, fact) : null);

    /// <inheritdoc cref="WaitAsync(Func{Task{string}})"/>
    public async Task WaitAsync(Func<Task<PendingWait?>> findPending)
    {
        var (began, timeout) = (TimeProvider.System.GetTimestamp(), Timeout);
        for (var pause = 4; CanServe && await findPending() is { } pending; pause += pause / 2)
        {
            if (TimeProvider.System.GetElapsedTime(began) > timeout)
            {
                if (IsStalled)
                    return;
                Outcome.Add(LifeOutcome.Stuck, pending.Fact);
                Outcome.Evidence.AddTimeout(pending.Fact, pending.Describe(timeout));
                return;
            }

            // Dozens of lives with voters run at once, and mostly wait.
            await SleepAsync(pause = Math.Min(pause, (State.Life?.HasVoters == true ? 3 : 1) * MaxPauseMilliseconds));
        }
    }

    /// <summary>Waits until each running node serves, knows its leader and has applied the whole log.</summary>
    /// <param name="awaitsRegistration">Whether each must also have registered its epoch under the keys in use.</param>
    public async Task SettleAsync(bool awaitsRegistration)
    {
        await WaitAsync(FindLagAsync);
        if (!awaitsRegistration || State.Audit.Phases.Length < 2)
            return;
        await WaitAsync(new Registrations(this).FindMissingAsync);
        await WaitAsync(FindLagAsync);

        Task<PendingWait?> FindLagAsync() => cluster.FindLagAsync(Timeout, Stop);
    }

    /// <summary>Waits for this long, or until a node has failed.</summary>
    public Task RunOutTimersAsync(TimeSpan duration) => Repeat.UntilAsync(
        async _ => await cluster.FindLagAsync(Timeout, Stop) is var _ && !CanServe,
        TimeSpan.FromMilliseconds(2 * MaxPauseMilliseconds),
        duration,
        TimeProvider.System,
        Stop);

    /// <summary>Adds the nodes' new log lines to those of this step.</summary>
    public async Task TakeLogsAsync()
    {
        var taken = await Task.WhenAll(Nodes.Select(node => node.TakeLogAsync(Stop)));
        var all = State.Logged is [] ? taken : State.Logged.Zip(taken, (earlier, later) => earlier.AddRange(later));
        State = State with { Logged = [.. all] };
    }

    /// <summary>Records that the step cannot be taken with this build or driver.</summary>
    /// <param name="isOfFormat">Whether the suite's knowledge of the files is at fault, and not the build.</param>
    public void Lack(string what, bool isOfFormat = false) => Outcome
        .Add(LifeOutcome.NotTested, isOfFormat || what == State.Lacks ? [LifeOutcome.Unreached] : [])
        .Add(LifeOutcome.Answer, LifeOutcome.Unimplemented).Lacks = what;

    /// <summary>Records that the step has missed its aim, and with it the rest of the life.</summary>
    public void Miss(string why) => State = State with { Missed = State.Missed ?? why };

    /// <summary>
    /// Waits for halted nodes to exit. Kills the healthy nodes first, since their open streams delay the exit.
    /// </summary>
    public async Task EndFailedAsync()
    {
        if (!Nodes.Any(node => node.HasFailed))
            return;
        foreach (var node in Nodes.Where(node => !node.HasFailed))
            await node.Node.KillAsync(Stop);
        var pause = TimeSpan.FromMilliseconds(20);
        await Repeat.UntilAsync(
            _ => Task.FromResult(!Nodes.Any(one => one.IsRunning)), pause, ExitTimeout, TimeProvider.System, Stop);
        foreach (var node in Nodes)
            await node.Node.KillAsync(Stop);
    }
}
