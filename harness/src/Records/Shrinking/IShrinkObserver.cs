using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

internal interface IShrinkObserver
{
    /// <summary>Called before a plan runs. Not called for results replayed from the journal.</summary>
    void Tries(Plan plan);

    /// <summary>Called after a run, with whether it reproduced the failure.</summary>
    void Tried(bool isShown);

    /// <summary>Called when a plan becomes the current best.</summary>
    void Shrunk(Plan plan);

    /// <summary>
    /// Called when the smallest plan reproduces too rarely, before a larger or busier one is measured.
    /// </summary>
    void Unreliable(ShrinkResult smaller, Plan larger);
}
