namespace Elastickv.Node.Redis.Protocol;

/// <summary>
/// Size and count limits of Redis requests and replies. Exceeding one is a protocol or command error.
/// </summary>
public sealed record RespLimits
{
    public static RespLimits Default { get; } = new();

    /// <summary>The maximum arguments per command, including its name.</summary>
    public int MaxArguments { get; init; } = 16 * 1024;

    public int MaxRequestBytes { get; init; } = 16 * 1024 * 1024;

    /// <summary>The maximum length of an inline command, array header or bulk header.</summary>
    public int MaxLineBytes { get; init; } = 64 * 1024;

    /// <summary>The limit on a connection's buffered replies, and on a reply from the leader.</summary>
    public int MaxReplyBytes { get; init; } = 64 * 1024 * 1024;

    /// <summary>The maximum number of commands between MULTI and EXEC.</summary>
    public int MaxQueuedCommands { get; init; } = 1024;

    /// <summary>The maximum argument bytes between MULTI and EXEC.</summary>
    public int MaxQueuedBytes { get; init; } = 16 * 1024 * 1024;

    public int MaxConnections { get; init; } = 10_000;
}
