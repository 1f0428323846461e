namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>How one Redis command is generated.</summary>
/// <param name="Type">The type of key that it is for, as TYPE names it; null for any.</param>
/// <param name="Arguments">Generates the arguments.</param>
internal sealed record CommandRule(
    string Name, string? Type, CommandEffect Effect, Func<ArgumentSource, string[]> Arguments)
{
    public bool IsRead => Effect == CommandEffect.Reads;

    /// <summary>
    /// The command's relative frequency. Commands that create keys are the most frequent, so that others find data.
    /// </summary>
    public int Weight => Effect switch
    {
        CommandEffect.Creates => 3,
        CommandEffect.Changes => 2,
        _ => 1,
    };
}
