using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Checks the disk of every member against what a rewrite, a rewrap or a retirement has claimed.</summary>
/// <param name="subject">The subject's disk, which is already decoded.</param>
internal sealed class KeyClaims(StepContext step, DecodedDisk subject)
{
    private readonly LifeAudit _audit = step.State.Audit;

    public void Check()
    {
        if (!step.CanServe || step.Life.IsDamagedUnless(KeepsClaims)
            || !step.Life.ListPrefixes().Exists(life => IsKeyOperation(life.Step.Action)))
            return;

        // A rewrite that meets a damaged row must say so, and not try for ever.
        if (step.State.DamagedUnder is not null && step.Outcome[LifeOutcome.Stuck].Contains(FeatureActions.Endless))
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.NotServing);
        if (step.IsStalled)
            return;

        // Other lives may call too early, or with a spent budget, so that an error is right.
        if (step.Life is { Step.Action: ClusterStep.Rewrite, EncryptsStorage: true, Fault: null }
            && step.Life.Has("fill") && !step.Rewritten.Contains(step.Subject) && !step.Outcome.IsUnsupported)
        {
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.RewriteFails);
            foreach (var error in step.Outcome[LifeOutcome.Answer].Where(one => one != LifeOutcome.Accepted))
                step.Outcome.Evidence.AddFailure("rewrite", error);
        }

        foreach (var (at, node) in step.Nodes.Index().Where(one => one.Item.IsMember))
        {
            var disk = node == step.Subject ? subject : Decode(step.State.Images[at]);
            var isRewritten = step.Life.EncryptsStorage && step.Rewritten.Contains(node);

            // A member that is down has not applied the call, but must not need what the others have given up.
            foreach (var finding in _audit.CheckKeyOperations(disk, isRewritten).DistinctBy(one => one.Kind)
                .Where(one => node.IsRunning || one.Kind == KeyStateKinds.RetiredKeyNeeded))
                Add(finding.Kind, finding.Message, finding.File!);
            if (isRewritten && node == step.Subject && step.State.DamagedUnder is { } key
                && key != disk.Sidecar?.ActiveStorage)
                Add(LifeViolations.DamageUnreported, node.Id, $"it finished, but a row under key {key} is damaged");
            if (node.IsRunning && KeepsRows() && disk.CanReadRows && step.State.Parent is { } before
                && Decode(before.Images[at]) is { CanReadRows: true } earlier
                && disk.Versions.ListChangesSince(earlier.Versions).FirstOrDefault() is { } change)
                Add(LifeViolations.RowChanged, $"the store of {node.Id}", change);
        }
    }

    private static bool IsKeyOperation(ClusterStep action) => action switch
    {
        ClusterStep.Window window => IsKeyOperation(window.Operation) || IsKeyOperation(window.Intruder),
        _ => action is ClusterStep.Rewrite or FeatureStep.RewriteLeader or FeatureStep.BeginRewrite
            or FeatureStep.InterruptRewrite or FeatureStep.Prepared
            or KeyCall { Verb: KeyVerb.Rewrap or KeyVerb.RetireStorage or KeyVerb.RetireRaft },
    };

    /// <summary>A wrong call or a planted row excuses no claim. Other damage may put back an older state.</summary>
    private bool KeepsClaims(Life fault) =>
        step.State.At(fault.Depth).IsRepelled || fault.Step is { Action: KeyCall } or { Edit.PlantsRows: true };

    /// <summary>Checks that the step replaced or edited no store, so that only a node can have changed a row.</summary>
    private bool KeepsRows() => step.Life is
    {
        Parent.IsStopped: false,
        Step: { Edit: null, Start: not { Repairs: true }, Action: not ClusterStep.Join },
    };

    private DecodedDisk Decode(DiskImage image) => _audit.Add([image]).Disk;

    private void Add(string violation, string what, string detail)
    {
        step.Outcome.Add(LifeOutcome.Violations, violation);
        step.Outcome.Evidence.AddProof(what, detail);
    }
}
