using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>A client request, or part of one, that must take effect atomically.</summary>
/// <param name="turn">Its place in a sequence. The parts of a batch share one.</param>
internal abstract class ClientStep(Call call, int turn)
{
    public Call Call => call;

    public int Turn => turn;

    /// <summary>The request's index in its operation; null for a transaction of several.</summary>
    public virtual int? Position => turn;

    public abstract bool IsReadOnly { get; }

    /// <summary>Whether the step's reply indicates that it modified data.</summary>
    public virtual bool ReportsChange => false;

    /// <summary>Checks whether the step may access the rows of a client key.</summary>
    public abstract bool Names(string owner);

    /// <summary>Checks the step's reply and resulting rows against those expected from the preceding rows.</summary>
    public abstract StepResult Check(RowSet before, RowSet after, LooseKeys loose);

    /// <summary>
    /// Lists the trigger names by which known issues can match this step's writes, each with its key.
    /// </summary>
    public virtual IEnumerable<(string Owner, string Name)> ListTriggers(RowSet before) => [];
}
