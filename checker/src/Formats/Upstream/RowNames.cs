namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The rows that code must name. Readers find all others through the <see cref="Inventory"/>.</summary>
internal static class RowNames
{
    public const string Metadata = "_meta_";
    public const string AppliedIndex = $"{Metadata}applied_index", LastCommit = $"{Metadata}last_commit_ts";
    public const string RetentionMark = $"{Metadata}min_retained_ts";
    public const string PendingRetentionMark = $"{Metadata}pending_min_retained_ts";
    public const string Registry = "!encryption|writers|", RewriteCursor = "!encryption|rewrite|cursor|";
    public const string RedisString = "!redis|str|", TableRoute = "!ddb|route|table|";

    /// <summary>The prefix of the rows of transactions, which clients may not write.</summary>
    public const string Reserved = "!txn|";

    /// <summary>The ranges that put the rows of Redis collections and strings in the second of two groups.</summary>
    public const string RedisRanges = "!hs:!ht=2,!ht:!lst=1,!lst:!lsu=2,!lsu:!redis=1,!redis:!redit=2,!redit:!st=1,"
        + "!st:!su=2,!su:!zs=1,!zs:!zt=2";

    /// <inheritdoc cref="Reserved"/>
    public static ReadOnlySpan<byte> ReservedBytes => "!txn|"u8;

    /// <summary>The key of the mutation that carries a transaction's metadata. No row is stored under it.</summary>
    public static ReadOnlySpan<byte> TransactionMeta => "!txn|meta|"u8;

    /// <summary>The prefix of metadata that has a row header and an envelope, like a version.</summary>
    public static ReadOnlySpan<byte> SealedMetadata => "!txn|meta|raft-control|"u8;

    /// <summary>
    /// One prefix of each type of Redis data, for clients to imitate. Those of routes, locks and the registry are
    /// omitted, since writing to them can destroy a cluster.
    /// </summary>
    public static IReadOnlyList<string> RedisPrefixes { get; } =
        [RedisString, "!redis|ttl|", "!redis|hll|", "!lst|meta|", "!hs|fld|", "!st|mem|", "!zs|scr|", "!stream|meta|"];

    /// <summary>The prefixes of the remaining rows of Redis collections.</summary>
    public static IReadOnlyList<string> CollectionPrefixes { get; } =
    [
        "!lst|itm|", "!lst|claim|", "!lst|meta|d|", "!hs|meta|", "!st|meta|", "!zs|meta|", "!zs|mem|", "!stream|entry|",
    ];
}
