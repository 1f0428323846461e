namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>How one Redis command is generated.</summary>
/// <param name="Name">The command.</param>
/// <param name="Type">The type of key that it is for, as TYPE names it; null for any.</param>
/// <param name="Effect">What it does to its key.</param>
/// <param name="Arguments">Draws the words after its name.</param>
internal sealed record CommandRule(
    string Name, string? Type, CommandEffect Effect, Func<ArgumentSource, string[]> Arguments)
{
    public bool IsRead => Effect == CommandEffect.Reads;

    /// <summary>Commands that create a key are drawn most, so that others find something to work on.</summary>
    public int Weight => Effect switch
    {
        CommandEffect.Creates => 3,
        CommandEffect.Changes => 2,
        _ => 1,
    };
}
