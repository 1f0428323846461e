namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Calls of RaftAdmin that the leader must refuse, and the effects of those it accepts (spec §8.2).</summary>
internal static class MembershipProbes
{
    private const string Promise = "unsafe-promotion-refused", Stranger = "not a member|peer is not configured";

    public static readonly Probe LearnerLeads = new(Promise, "a transfer to a learner", "is a learner|not a voter");
    public static readonly Probe StrangerLeads = new(Promise, "a transfer to a non-member", Stranger);
    public static readonly Probe StrangerRemoved = new(Promise, "the removal of a non-member", Stranger);
    public static readonly Probe VoterPromoted = new(Promise, "the promotion of a voter", "is a voter|not a learner");

    public static readonly Probe NoMinimum =
        new(Promise, "a promotion without a minimum index", "skip_min_applied_check");

    public static readonly Probe LearnerBehind =
        new(Promise, "the promotion of a learner that is behind", "holds the log up to|not caught up");

    public static readonly Probe StaleConfiguration =
        new(Promise, "a promotion based on an old configuration", "previous_index|configuration index");

    public static readonly Probe AfterRestart = new("members-survive-restart", "the list of members after a restart");

    public static readonly Probe PromotionMissed =
        new("promoted-member-votes", "an election that needs a member which missed its promotion");
}
