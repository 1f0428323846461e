namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The point in a fault's lifetime at which its effect is checked.</summary>
internal enum WitnessMoment
{
    /// <summary>Right after the fault was injected.</summary>
    Injected,

    /// <summary>Just before healing. The fault stays active until the check completes.</summary>
    BeforeHealing,

    /// <summary>Right after the fault was healed.</summary>
    Healed,
}
