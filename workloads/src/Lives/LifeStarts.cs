using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Executes the lifecycle test steps that start nodes or change the membership.</summary>
internal sealed class LifeStarts(LifeContext step)
{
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
            var answer = await LifeContext.AnswerAsync(isLeader
                ? first.Raft.AddLearnerAsync(second.Id, second.Addresses.Raft, step.Timeout, step.Stop)
                : second.Raft.TransferLeadershipAsync(first.Id, first.Addresses.Raft, step.Timeout, step.Stop));
            return isLeader && answer == LifeOutcome.Accepted ? null : "n2 does not become a learner";
        });
        await step.SettleAsync(awaitsRegistration: false);
    }

    /// <summary>Starts the nodes from the state's files: the follower first, so that its leader reaches it.</summary>
    public async Task StartAsync()
    {
        var (life, abilities) = (step.Life, step.Cluster.Abilities);
        var flags = life.Step.Verb == "retry" ? step.State.Flags : ChooseFlags(life.Step);
        if ((flags.Keks is not null && !abilities.ReplacesKek)
            || (flags.RotatesOnStartup && !abilities.RotatesOnStartup))
        {
            step.Outcome.Add(LifeOutcome.Answer, LifeOutcome.Unimplemented);
            return;
        }

        step.State = step.State with { Flags = flags };
        var precedesLeader = life.IsPair && !life.Step.Has("alone");
        await step.Subject.StartAsync(step.State.Subject, flags, precedesLeader, step.Stop);
        if (precedesLeader && step.Subject.IsRunning)
            await step.Nodes[0].StartAsync(LifeFiles.RaiseIndex(step.State.Images[0]), new(), false, step.Stop);
        if (!life.IsPair)
            await AwaitRotationAsync();
    }

    /// <summary>Removes the follower, and adds it again with an empty disk.</summary>
    /// <param name="id">The id under which it joins; null for its first one.</param>
    public async Task ReplaceAsync(string? id)
    {
        var (node, raft) = (step.Subject, step.Leader.Raft);
        await node.ResetAsync(step.Stop);
        await raft.RemoveServerAsync(node.Id, step.Timeout, step.Stop);
        await step.SettleAsync(awaitsRegistration: false);
        step.State = step.State with { Flags = new() { Joins = true, Id = id } };
        await node.StartAsync(
            step.State.Subject with { Files = [] }, step.State.Flags, precedesLeader: false, step.Stop);
        try
        {
            await raft.AddLearnerAsync(node.Id, node.Addresses.Raft, step.Timeout, step.Stop);
        }
        catch (GrpcException)
        {
            await node.Node.KillAsync(step.Stop);
            throw;
        }
    }

    public async Task PromoteAsync()
    {
        var request = new Proto.RaftAdminPromoteLearnerRequest { Id = step.Subject.Id, SkipMinAppliedCheck = true };
        await step.Leader.Raft.PromoteLearnerAsync(request, step.Timeout, step.Stop);
        await step.SettleAsync(awaitsRegistration: false);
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
    private async Task AwaitRotationAsync()
    {
        if (step.State.Flags is not { RotatesOnStartup: true, Without: [] } || step.Life.LastStart.Stage is ""
            || DecodedDisk.ReadSidecar(step.State.Subject) is not { } old)
            return;
        await step.WaitAsync(async () => await step.Subject.ReadSidecarAsync(step.Stop) is { } now
            && now.ActiveStorage != old.ActiveStorage && now.ActiveRaft != old.ActiveRaft
                ? null
                : "the keys are not rotated on startup");
    }

    private StartChange ChooseFlags(LifeStep start)
    {
        var (earlier, own) = (step.State.Flags, step.Subject.Addresses);
        var hasLog = step.State.Subject.Files.Any(file => Places.Of(file.Path) == Place.RaftLog);
        var flags = new StartChange
        {
            Id = earlier.Id,
            Joins = step.Life.IsPair && (!hasLog || step.Life.Has("join") || step.Life.Has("replace")),
            Keks = start.Has("both-keks") ? KekFiles.Both : start.Has("next-kek") ? KekFiles.Next : earlier.Keks,
            Without = start.Without,
            RotatesOnStartup = start.Has("rotating"),
            Assignment = start.Has("wrong-kek") ? "kekFile=*-next" : null,
        };

        // The second group borrows the port of SQS.
        return !start.Has("wrong-groups") ? flags : flags with
        {
            Without = ["raftBootstrapMembers", "raftSqsMap"],
            Arguments = [$"--raftGroups=1={own.Raft},2={own.Sqs}", "--shardRanges=:s=1,s:=2", "--sqsAddress="],
        };
    }
}
