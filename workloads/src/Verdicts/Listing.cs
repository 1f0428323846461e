namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>What the known issues and the approved changes say about an observation.</summary>
internal enum Listing
{
    None,

    /// <summary>An open bug lists this exit, but the steps do not match its trigger.</summary>
    OpenElsewhere,

    /// <summary>An open bug lists it after these steps.</summary>
    Open,

    /// <summary>A bug that is recorded as fixed lists it.</summary>
    Fixed,

    /// <summary>It follows from the fix of a bug that the base shows in the same life.</summary>
    OfFix,

    /// <summary>It is approved, or is a change that needs no approval.</summary>
    Approved,
}
