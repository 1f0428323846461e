using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes the steps of a life that start nodes or change the membership.</summary>
internal sealed class NodeStarts(StepContext step)
{
    private const int PromotionTries = 10;

    /// <summary>Starts a pair, and demotes n2 to a learner so that no later start waits for an election.</summary>
    public async Task FoundPairAsync()
    {
        var (first, second) = (step.Nodes[0], step.Subject);
        await Task.WhenAll(step.Nodes.Zip(step.State.Images, (node, image) =>
            node.StartAsync(image, new(), precedesLeader: false, step.Stop)));
        await step.WaitAsync(async () =>
        {
            await step.SettleAsync(awaitsRegistration: false);
            var isLeader = step.Leader == first;
            var answer = await StepContext.AnswerAsync(isLeader
                ? first.Raft.AddLearnerAsync(second.Id, second.Addresses.Raft, step.Timeout, step.Stop)
                : second.Raft.TransferLeadershipAsync(first.Id, first.Addresses.Raft, step.Timeout, step.Stop));
            return isLeader && answer == LifeOutcome.Accepted ? null : "n2 does not become a learner";
        });
        await step.SettleAsync(awaitsRegistration: false);
    }

    /// <summary>Starts the nodes from the state's files: the follower first, so that its leader reaches it.</summary>
    /// <param name="restored">Is called once the subject's files are in place.</param>
    public async Task StartAsync(ClusterStep.Restart start, Action? restored = null)
    {
        var (state, flags) = (step.State, start.Retries ? step.State.Flags : ChooseFlags(start));
        if (FindLack(flags) is { } lack)
        {
            step.Lack(lack);
            return;
        }

        step.State = state with { Flags = flags };
        var precedesLeader = step.Life.IsPair && !start.IsAlone;
        var image = step.StartedFrom = state.Subject with { Files = state.Subject.Files.AddRange(state.KekFiles) };
        if (step.Life.HasVoters)
        {
            await new Voters(step).StartAsync(flags);
            return;
        }

        await step.Subject.StartAsync(image, flags, precedesLeader, step.Stop, restored);
        if (precedesLeader && step.Subject.IsRunning)
        {
            await Task.WhenAll(step.Nodes.SkipLast(1).Select((node, at) =>
                node.StartAsync(state.Images[at], ChooseLeaderFlags(), precedesLeader: at > 0, step.Stop)));
        }

        if (!step.Life.IsPair)
            await AwaitRotationAsync();
    }

    /// <summary>Removes the follower, starts it with an empty disk, and adds it again.</summary>
    public async Task JoinAsync(ClusterStep.Join join)
    {
        var (node, raft) = (step.Subject, step.Leader.Raft);
        await node.ResetAsync(step.Stop);
        await raft.RemoveServerAsync(node.Id, step.Timeout, step.Stop);
        await step.SettleAsync(awaitsRegistration: false);
        var id = join.Id is null ? null : KeyCall.ResolveNode(join.Id);
        step.State = step.State with { Flags = step.Table.Usual with { Joins = true, Id = id } };
        await node.StartAsync(
            step.State.Subject with { Files = [] }, step.State.Flags, precedesLeader: false, step.Stop);
        node.IsMember = !join.IsMisnamed;
        try
        {
            var name = join.IsMisnamed ? node.Node.Id : node.Id;
            await raft.AddLearnerAsync(name, node.Addresses.Raft, step.Timeout, step.Stop);
        }
        catch (GrpcException)
        {
            await node.Node.KillAsync(step.Stop);
            throw;
        }
    }

    /// <summary>Returns the flags of the nodes besides the subject, which get the next KEK together with it.</summary>
    public StartChange ChooseLeaderFlags() => step.Table.Usual with
    {
        Keks = step.Life.ListPrefixes().Select(life => life.Step.Start?.Change.Keks)
            .LastOrDefault(keks => keks is KekFiles.Both or KekFiles.Next),
    };

    public async Task PromoteAsync()
    {
        var request = new Proto.RaftAdminPromoteLearnerRequest { Id = step.Subject.Id, SkipMinAppliedCheck = true };

        // elastickv refuses a learner that lacks the last entry, which a timer may just have added.
        var promotion = Promote();
        for (var tried = 1; tried < PromotionTries && await IsRefusedAsync(promotion); tried++)
        {
            await step.SleepAsync(LifeClient.RetryMilliseconds);
            promotion = Promote();
        }

        await promotion;
        await step.SettleAsync(awaitsRegistration: false);

        Task Promote() => step.Leader.Raft.PromoteLearnerAsync(request, step.Timeout, step.Stop);

        static async Task<bool> IsRefusedAsync(Task call) =>
            await StepContext.AnswerAsync(call) is not (LifeOutcome.Accepted or StepContext.NoAnswer);
    }

    public async Task LeadAsync()
    {
        var node = step.Subject;
        await PromoteAsync();
        await step.Leader.Raft.TransferLeadershipAsync(node.Id, node.Addresses.Raft, step.Timeout, step.Stop);
        await AwaitRotationAsync();
    }

    /// <summary>
    /// Waits until a leader started with <c>--encryption-rotate-on-startup</c> has rotated its storage and Raft keys.
    /// </summary>
    public async Task AwaitRotationAsync()
    {
        if (step.State.Flags is not { RotatesOnStartup: true, Without: [] }
            || (!step.Life.LastStart.HasKeys && Life.AllWorlds.Contains(step.Life.World))
            || DecodedDisk.ReadSidecar(step.State.Subject) is not { ActiveStorage: > 0 } old)
            return;
        await step.WaitAsync(async () => await step.Subject.ReadSidecarAsync(step.Stop) is { } now
            && now.ActiveStorage != old.ActiveStorage && (now.ActiveRaft != old.ActiveRaft || old.ActiveRaft == 0)
                ? null
                : "the keys are not rotated on startup");
    }

    private string? FindLack(StartChange flags) => (step.Cluster, flags) switch
    {
        _ when step.State.Lacks is { } lack => lack,
        ({ Abilities.ReplacesKek: false } or { KeyService: not null }, { Keks: not null }) => step.Life.Step.Name,
        ({ Abilities.RotatesOnStartup: false }, { RotatesOnStartup: true }) => step.Life.Step.Name,
        ({ KeyService: not null }, { Assignment: ['k', 'e', 'k', ..] }) => "a KEK file",
        (_, { MaxFileSize: not null }) when step.Subject.LocalSidecar is null => "a limit of file sizes",
        _ => step.Life.Step.Start?.Change.Arguments.Select(flag => flag.Split('=')[0])
            .FirstOrDefault(flag => !step.Cluster.Flags.Contains(flag[2..])),
    };

    private StartChange ChooseFlags(ClusterStep.Restart start)
    {
        var (earlier, own, change) = (step.State.Flags, step.Subject.Addresses, start.Change);
        var hasLog = step.State.Subject.Files.Any(file => Places.Of(file.Path) == Place.RaftLog);
        var hasJoined = step.Life.ListPrefixes().Exists(life => life.Step.Action is ClusterStep.Join);
        var flags = change with
        {
            Id = earlier.Id,
            Joins = step.Life.IsPair && (!hasLog || hasJoined),
            Keks = change.Keks ?? earlier.Keks,
            Without = step.Cluster.KeyService is null ? change.Without : [.. change.Without.Select(ForService)],
            Assignment = change.Assignment ?? step.State.Assignment,
            Arguments = change.Arguments.AddRange(step.Table.Usual.Arguments),
        };

        // The second group borrows the port of SQS.
        return !start.AddsGroup ? flags : flags with
        {
            Without = [Flags.BootstrapMembers, Flags.SqsMap],
            Arguments =
                [
                    $"--{Flags.Groups}=1={own.Raft},2={own.Sqs}", $"--{Flags.ShardRanges}=:s=1,s:=2",
                    $"--{Flags.SqsAddress}=",
                ],
        };

        static string ForService(string flag) => flag == Flags.KekFile ? Flags.KekUri : flag;
    }
}
