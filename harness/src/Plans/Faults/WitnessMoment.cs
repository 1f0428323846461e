namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>When a <see cref="Witness"/> looks.</summary>
public enum WitnessMoment
{
    /// <summary>Right after the fault was injected.</summary>
    Injected,

    /// <summary>When the fault is due to be healed. A witness that waits keeps the fault up.</summary>
    BeforeHealing,

    /// <summary>Right after the fault was healed.</summary>
    Healed,
}
