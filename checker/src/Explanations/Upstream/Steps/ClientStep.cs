using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>A request, or a part of one, that must take effect at one moment.</summary>
/// <param name="call">Its operation.</param>
/// <param name="turn">Its place in a sequence. The parts of a batch share one.</param>
internal abstract class ClientStep(Call call, int turn)
{
    public Call Call => call;

    public int Turn => turn;

    public abstract bool IsReadOnly { get; }

    /// <summary>Whether its reply says that it has changed something.</summary>
    public virtual bool ReportsChange => false;

    /// <summary>Whether it may use the rows of this key.</summary>
    public abstract bool Names(string owner);

    /// <summary>Compares its reply, and the rows that it left, with those that follow from the rows before.</summary>
    public abstract StepResult Check(RowSet before, RowSet after, LooseKeys loose);

    /// <summary>The names that known issues can give its writes, each with its key.</summary>
    public virtual IEnumerable<(string Owner, string Name)> ListTriggers(RowSet before) => [];
}
