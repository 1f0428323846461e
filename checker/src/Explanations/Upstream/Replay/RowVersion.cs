namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>One MVCC version of a row, produced by replaying the Raft log.</summary>
internal sealed class RowVersion(Mutation row, ulong timestamp, LoggedRequest writer, RowVersion? previous)
{
    public Mutation Row => row;

    public ulong Timestamp => timestamp;

    public LoggedRequest Writer => writer;

    public RowVersion? Previous => previous;

    public RowVersion? Next { get; set; }

    /// <summary>This version and the earlier ones, newest first.</summary>
    public IEnumerable<RowVersion> AndEarlier()
    {
        for (var version = this; version is not null; version = version.Previous)
            yield return version;
    }
}
