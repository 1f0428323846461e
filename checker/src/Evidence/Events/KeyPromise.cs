namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The postconditions that every node must satisfy after a key operation reports completion.</summary>
internal enum KeyPromise
{
    /// <summary>Every version in every store is encrypted under the active key.</summary>
    Rewritten,

    /// <summary>Every data key can be unwrapped with the new KEK alone.</summary>
    Rewrapped,

    /// <summary>The key is gone from the sidecar, and nothing that a start needs is encrypted under it.</summary>
    Retired,
}
