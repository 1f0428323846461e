using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The node files and disk-check state after a lifecycle test, from which longer tests can resume.</summary>
/// <param name="Images">The files of each node. The last node is the subject, which the faults strike.</param>
internal sealed record LifeState(ImmutableArray<DiskImage> Images, LifeAudit Audit)
{
    /// <summary>The state before the last step; null before the first start.</summary>
    public LifeState? Parent { get; init; }

    public Life? Life { get; init; }

    /// <summary>The flag changes with which the node under test was last started.</summary>
    public StartChange Flags { get; init; } = new();

    /// <summary>The last accepted bootstrap or rotation, which the step <c>repeat</c> sends again.</summary>
    public Func<EncryptionAdmin, Task<string>>? LastCall { get; init; }

    public DiskImage Subject => Images[^1];

    public LifeState At(int depth) => Life?.Depth > depth ? Parent!.At(depth) : this;

    public LifeState WithSubject(DiskImage image) => this with { Images = Images.SetItem(Images.Length - 1, image) };

    /// <summary>
    /// Applies a restart step's file changes to a copy of this state, and adjusts which writes must survive.
    /// </summary>
    public LifeState Prepare(Life next)
    {
        var (step, image) = (next.Step, Subject);
        var keys = Images.Select(one => DecodedDisk.ReadSidecar(one) is { } sidecar ? KeyState.Of(sidecar) : null);

        // Only the index stops a node that has missed a key change, so that node's index is not raised.
        if (step.Name is not ("restart" or "retry") && Life?.Fault is null && keys.Distinct().Count() == 1)
            image = LifeFiles.RaiseIndex(image);
        if (step.Verb == "undo")
        {
            var before = At(next.Fault!.Depth - 1);
            image = LifeFiles.Replace(image, next.Fault.Step, LifeFiles.RaiseIndex(before.Subject));
            return WithSubject(image) with { Audit = Audit with { Written = before.Audit.Written } };
        }

        if (step.Verb is not ("old" or "delete"))
            return WithSubject(step.Verb == "edit" ? LifeFiles.Edit(image, step) : image);
        var then = At(next.From ?? -1);
        var damaged = WithSubject(LifeFiles.Replace(image, step, next.From is null ? null : then.Subject));

        // A lone node has no other copy of the later writes. Without its sidecar too, it has no trace of them.
        return next.IsPair || !step.Has("store") || !step.Has("log") ? damaged
            : damaged with { Audit = step.Has("sidecar") ? then.Audit : Audit with { Written = then.Audit.Written } };
    }
}
