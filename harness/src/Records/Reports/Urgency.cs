namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>The order in which a report lists failures, whichever stage has found them.</summary>
internal enum Urgency
{
    /// <summary>Data is exposed or lost.</summary>
    Data,

    Outage,

    /// <summary>A reply is wrong, or anything else.</summary>
    Reply,

    /// <summary>A known bug, or a change that may be intended.</summary>
    Expected,
}
