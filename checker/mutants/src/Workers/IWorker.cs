namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>Runs one test at a time against the mutated code.</summary>
internal interface IWorker
{
    Reply Ask(Request request);

    /// <summary>Discards any state left by earlier mutants.</summary>
    void Reset();
}
