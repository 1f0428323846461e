namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>How the suite's own words begin where an operation's <see cref="Operation.Error"/> is none that a node said.</summary>
public static class OwnWords
{
    /// <summary>Not one byte left the client.</summary>
    public const string NotSent = "not sent: ";

    /// <summary>Something was sent, and no complete answer came.</summary>
    public const string NoAnswer = "no answer: ";

    /// <summary>A reply came, but of a kind that the command never has.</summary>
    public const string ForeignReply = "foreign reply: ";

    /// <summary>The node ran a transfer and rightly declined it.</summary>
    public const string NotEnoughMoney = "EVAL found not enough money";
}
