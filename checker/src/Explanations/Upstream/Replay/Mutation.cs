namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>A put or delete of one row.</summary>
/// <param name="Key">The row's key without a version, one character for each byte.</param>
/// <param name="Value">Null for a deletion.</param>
internal sealed record Mutation(string Key, byte[]? Value)
{
    /// <summary>Whether it deletes every row whose key begins with <see cref="Key"/>.</summary>
    public bool IsPrefix { get; init; }

    public bool HasValue(byte[]? other) =>
        Value is null ? other is null : other is not null && Value.AsSpan().SequenceEqual(other);
}
