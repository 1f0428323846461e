namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>What the known issues say about an observation.</summary>
internal enum Listing
{
    None,

    /// <summary>An open bug lists this exit, but the steps do not match its trigger.</summary>
    OpenElsewhere,

    /// <summary>An open bug lists it after these steps.</summary>
    Open,

    /// <summary>A bug that is recorded as fixed lists it.</summary>
    Fixed,
}
