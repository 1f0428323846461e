using Elastickv.Node.Raft;

namespace Elastickv.Node.Tests.Raft;

public sealed class LeaderLeaseTests
{
    private const long Length = 1700;
    private LeaderLease _lease = null!;

    [SetUp]
    public void MakeLease() => _lease = new LeaderLease(Length);

    [Test]
    public void No_lease_is_held_initially() => Assert.That(_lease.IsHeld(0), Is.False);

    [Test]
    public void The_lease_runs_from_the_time_of_the_request()
    {
        _lease.Confirm(term: 3, askedAt: 1000);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(_lease.IsHeld(1000 + Length - 1), Is.True);
            Assert.That(_lease.IsHeld(1000 + Length), Is.False);
        }
    }

    [Test]
    public void Confirming_an_older_request_does_not_shorten_the_lease()
    {
        _lease.Confirm(term: 3, askedAt: 2000);
        _lease.Confirm(term: 3, askedAt: 1000);
        Assert.That(_lease.IsHeld(2000 + Length - 1), Is.True);
    }

    [Test]
    public void A_request_sent_before_the_lease_was_ended_does_not_renew_it()
    {
        _lease.Confirm(term: 3, askedAt: 1000);
        _lease.End(now: 1500);
        _lease.Confirm(term: 3, askedAt: 1500);
        Assert.That(_lease.IsHeld(1501), Is.False);
        _lease.Confirm(term: 3, askedAt: 1501);
        Assert.That(_lease.IsHeld(1502), Is.True);
    }

    [Test]
    public void The_shortest_member_limit_sets_the_lease_length()
    {
        _lease.Confirm(term: 3, askedAt: 1000);
        _lease.Limit(longest: 200, now: 1100);
        Assert.That(_lease.IsHeld(1101), Is.False, "what was granted before may be too long");
        _lease.Confirm(term: 3, askedAt: 1101);
        _lease.Limit(longest: 1500, now: 1150);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(_lease.IsHeld(1300), Is.True, "a member that keeps more changes nothing");
            Assert.That(_lease.IsHeld(1301), Is.False);
        }
    }

    [Test]
    public void A_member_limit_of_zero_disables_the_lease()
    {
        _lease.Limit(longest: 0, now: 1000);
        _lease.Confirm(term: 3, askedAt: 2000);
        Assert.That(_lease.IsHeld(2000), Is.False);
    }

    [Test]
    public void No_lease_is_granted_again_in_a_term_with_a_leadership_transfer()
    {
        _lease.Confirm(term: 3, askedAt: 1000);
        _lease.Bar(term: 3, now: 1100);
        _lease.Confirm(term: 3, askedAt: 5000);
        Assert.That(_lease.IsHeld(5001), Is.False);
        _lease.Confirm(term: 5, askedAt: 6000);
        Assert.That(_lease.IsHeld(6001), Is.True);
    }
}
