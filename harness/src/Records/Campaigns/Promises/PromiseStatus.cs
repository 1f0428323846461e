namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>What a campaign found out about a promise, in the order in which reports list them.</summary>
internal enum PromiseStatus
{
    Broken,

    /// <summary>Broken, but only by known issues.</summary>
    Known,

    NotTested,

    /// <summary>The build lacks the feature.</summary>
    Unsupported,

    /// <summary>Kept within the limit that the promise states.</summary>
    Limited,

    Kept,
}
