using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Rollouts;

internal sealed class StateTrailTests
{
    /// <summary>U-67 excuses only the second. The first fails if a node keeps giving the old key.</summary>
    [Test]
    public void The_last_old_reply_is_checked_at_its_own_index_and_at_that_of_the_previous_reply()
    {
        var trail = new StateTrail();
        (uint Key, ulong Index)[] replies = [(1, 10), (1, 11), (1, 12), (3, 13), (3, 14)];

        var claims = replies.SelectMany(reply =>
            trail.Add(new SidecarStateReport { ActiveStorageId = reply.Key, LatestAppliedIndex = reply.Index }));

        Assert.That(claims.Select(claim => (claim.Probe, claim.ActiveStorage, claim.From)).ToList(), Is.EqualTo(
        [
            (Probes.StateInChange.Name, 1U, 11UL),
            (Probes.StateAtIndex.Name, 1U, 12UL),
            (Probes.StateInChange.Name, 3U, 12UL),
        ]));
    }
}
