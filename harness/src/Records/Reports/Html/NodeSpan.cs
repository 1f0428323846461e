namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>An interval in which a node was leader, down, or affected by a fault.</summary>
/// <param name="State">One of <see cref="NodeSpanState"/>.</param>
/// <param name="From">Seconds since the start of the run.</param>
/// <param name="To">Its end; null if it lasted to the end of the run.</param>
/// <param name="Text">The label to display.</param>
internal sealed record NodeSpan(string Node, string State, double From, double? To, string Text)
{
    /// <summary>The Raft group that the node led, counted from 1; null in a single-group cluster.</summary>
    public int? Group { get; init; }
}
