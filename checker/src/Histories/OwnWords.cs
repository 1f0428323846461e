namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// The prefixes of <see cref="Operation.Error"/> texts that the suite writes itself rather than receives from a node.
/// </summary>
internal static class OwnWords
{
    /// <summary>The error prefix for a request of which no byte was sent.</summary>
    public const string NotSent = "not sent: ";

    /// <summary>The error prefix for a request that was sent but got no complete reply.</summary>
    public const string NoAnswer = "no answer: ";

    /// <summary>The error prefix for a reply of a type that the command never returns.</summary>
    public const string ForeignReply = "foreign reply: ";

    /// <summary>The error for a bank transfer that was declined for insufficient funds.</summary>
    public const string NotEnoughMoney = "EVAL found not enough money";
}
