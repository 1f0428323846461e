namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What holds on every node once a key operation reports that it is done.</summary>
public enum KeyPromise
{
    /// <summary>Every version in every store is encrypted under the active key.</summary>
    Rewritten,

    /// <summary>The next KEK alone opens every data key.</summary>
    Rewrapped,

    /// <summary>The key is gone from the sidecar, and nothing that a start needs is encrypted under it.</summary>
    Retired,
}
