namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A time in which a node was not simply one of many.</summary>
/// <param name="Node">The node's id.</param>
/// <param name="State">One of <see cref="NodeSpanState"/>.</param>
/// <param name="From">Seconds since the start of the run.</param>
/// <param name="To">Its end; null if it lasted to the end of the run.</param>
/// <param name="Text">What to call it.</param>
internal sealed record NodeSpan(string Node, string State, double From, double? To, string Text)
{
    /// <summary>The Raft group that it led, counted from 1; null if there is only one.</summary>
    public int? Group { get; init; }
}
