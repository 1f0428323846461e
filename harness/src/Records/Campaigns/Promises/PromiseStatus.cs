namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A campaign's result for a design guarantee, in report order.</summary>
internal enum PromiseStatus
{
    Broken,

    /// <summary>Broken, but only by known issues.</summary>
    Known,

    NotTested,

    /// <summary>The build lacks the feature.</summary>
    Unsupported,

    /// <summary>Verified, subject to the guarantee's stated coverage caveat.</summary>
    Limited,

    Kept,
}
