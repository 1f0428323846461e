namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>What a completed read of nil means.</summary>
public enum NilReads
{
    /// <summary>
    /// Use the format's convention: an unknown result in EDN, as in Knossos, and a missing value elsewhere.
    /// </summary>
    AsFormat,

    /// <summary>There was no value.</summary>
    Missing,

    /// <summary>The read's result is unknown, so it constrains nothing.</summary>
    Unknown,
}
