namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The admin calls that lives send with typed arguments. Steps spell them in kebab case.</summary>
internal enum KeyVerb
{
    Bootstrap,
    EnableStorage,
    EnableRaft,
    RotateStorage,
    RotateRaft,
    RetireStorage,
    RetireRaft,
    Rewrap,
    Register,
    Add,
    Resync,
    State,
}
