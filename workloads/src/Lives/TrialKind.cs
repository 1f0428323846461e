namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Why a life is run.</summary>
internal enum TrialKind
{
    First,

    /// <summary>A repeat that uses no stored files, and waits longer for a slow node.</summary>
    Replay,

    /// <summary>A replay that also lets the nodes' timers run out. Only its exits and violations count.</summary>
    Rested,

    /// <summary>A shorter life that may show a confirmed finding, or a step of its picture. It is not judged.</summary>
    Example,
}
