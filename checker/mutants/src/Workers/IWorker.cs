namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>Runs one test at a time against the mutated code.</summary>
internal interface IWorker
{
    Reply Ask(Request request);

    /// <summary>Drops whatever earlier mutants have left behind.</summary>
    void Reset();
}
