using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Runs a plan's gRPC call and program steps: resolves their target, enforces their timeout and records the result.
/// </summary>
internal sealed class ActionDriver(IActions actions, FaultDriver faults, PhaseLog phases)
{
    private const int Values = 32, ValueLength = 40;
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private static readonly (string Suffix, Func<INode, IPEndPoint> Find)[] Ports =
    [
        ("", node => node.Admin), ("_REDIS", node => node.Redis), ("_DYNAMODB", node => node.Dynamo),
        ("_S3", node => node.S3), ("_SQS", node => node.Sqs),
    ];

    /// <param name="begun">Called once the node is known, right before the call or the program.</param>
    public async Task RunAsync(ActionStep step, Action begun, CancellationToken stop)
    {
        var ended = new ActionEnded(IsDone: false, $"no node was {step.Node}") { IsLate = true };
        if (await FindAsync(step.Node, stop) is { } node)
        {
            var values = Enumerable.Range(0, step is ProgramStep ? Values : 0)
                .Select(_ => RandomNumberGenerator.GetString(Letters, ValueLength)).ToImmutableArray();
            faults.Timeline.RecordData(
                ActionBegan.Kind, step.Id, [node.Id], new ActionBegan(step.Title, phases.Name, values));
            begun();
            ended = await RunInTimeAsync(step, node, values, stop);
        }

        faults.Timeline.RecordData(ActionBegan.Kind, step.Id, [], ended);
    }

    private static IPEndPoint FindPort(ActionStep step, INode node) =>
        node.GroupAdmins[(FaultTarget.LeaderGroup(step.Node) ?? 1) - 1];

    private async Task<ActionEnded> RunInTimeAsync(
        ActionStep step, INode node, ImmutableArray<string> values, CancellationToken stop)
    {
        using var deadline = new CancellationTokenSource(step.Limit, faults.Scene.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stop);
        var last = "";
        try
        {
            if (step is ProgramStep program)
                return await actions.RunAsync(program, ListAddresses(step, node), values, either.Token);
            while (true)
            {
                var (result, isFinal) = await actions.CallAsync((CallStep)step, FindPort(step, node), either.Token);
                if (isFinal)
                    return result;
                last = $"; the last reply was {result.Outcome}";
                await Task.Delay(PollInterval, faults.Scene.Time, either.Token);
                node = await FindAsync(step.Node, either.Token) ?? node;
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            var outcome = FormattableString.Invariant($"timed out after {step.Limit.TotalSeconds} s{last}");
            return new(IsDone: false, outcome) { IsLate = true };
        }
    }

    private async Task<INode?> FindAsync(string target, CancellationToken stop) =>
        await faults.Targets.ResolveAsync([target], stop) is [var id, ..] ? faults.Scene.Node(id) : null;

    private ImmutableDictionary<string, string> ListAddresses(ActionStep step, INode leader)
    {
        var variables = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (suffix, find) in Ports)
        {
            variables[$"JEPSEN_LEADER{suffix}"] = $"{find(leader)}";
            variables[$"JEPSEN_NODES{suffix}"] = string.Join(',', faults.Scene.Cluster.Nodes.Select(find));
        }

        (variables["JEPSEN_LEADER"], variables["JEPSEN_LEADER_ID"]) = ($"{FindPort(step, leader)}", leader.Id);
        return variables.ToImmutable();
    }
}
