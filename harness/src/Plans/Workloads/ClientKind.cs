namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>
/// The client implementation that workloads use. Each can run any plan, so results can be cross-checked.
/// </summary>
internal enum ClientKind
{
    /// <summary>The standard client library, configured never to retry or hide a lost connection.</summary>
    Strict,

    /// <summary>The suite's own protocol client.</summary>
    Raw,

    /// <summary>The standard client library with its default settings.</summary>
    Default,
}
