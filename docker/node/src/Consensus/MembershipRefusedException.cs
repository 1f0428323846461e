namespace Elastickv.Node.Consensus;

/// <summary>A change of membership that does not fit the group as it is. Nothing was proposed.</summary>
public sealed class MembershipRefusedException(string why) : Exception(why)
{
    /// <summary>The member's match index, if it was too low.</summary>
    internal ulong? Replicated { get; init; }

    /// <summary>Whether another change has to be applied first.</summary>
    internal bool IsBusy { get; init; }
}
