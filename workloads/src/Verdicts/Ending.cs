namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>How one build ends a step of a life or a request.</summary>
internal enum Ending
{
    /// <summary>It does not have the call or the flag.</summary>
    Lacks,

    /// <summary>It carries out the call, starts, or serves the read.</summary>
    Accepts,

    /// <summary>It answers with an error, and keeps running.</summary>
    Refuses,

    Stalls,
    Exits,

    /// <summary>The other, undamaged node exits.</summary>
    PeerExits,

    /// <summary>The runtime or a signal ends it.</summary>
    Crashes,
}
