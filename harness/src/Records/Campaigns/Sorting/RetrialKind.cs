namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>How a cause was looked for on two builds.</summary>
internal enum RetrialKind
{
    /// <summary>Its request file was sent to both.</summary>
    Requests,

    /// <summary>Its plan was repeated on both.</summary>
    Repeats,

    /// <summary>The builds are the same, so the night's own run counts for both.</summary>
    SameBuild,
}
