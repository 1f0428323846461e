namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>Whether values are <c>[key value]</c> pairs, as written by <c>jepsen.independent</c>.</summary>
public enum Independence
{
    /// <summary>
    /// Detect key-value pairs in Jepsen's formats. JSON lines are assumed to use the <c>key</c> property instead.
    /// </summary>
    Auto,
    Yes,
    No,
}
