using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

/// <summary>A budget with a clock that stands still, and the steps that are counted against it: only by these does a time limit end a search.</summary>
internal sealed class StepMeter : TimeProvider
{
    private long _now;
    private int _looks;

    public StepMeter() => Budget = new CheckBudget(SearchLimits.Default, this, CancellationToken.None);

    /// <summary>A new budget whose time never runs out.</summary>
    public static CheckBudget Ample => new StepMeter().Budget;

    public CheckBudget Budget { get; }

    public override long GetTimestamp()
    {
        _looks++;
        return _now;
    }

    public void RunOut() => _now += TimestampFrequency * 3600;

    /// <summary>By how many steps some short work brings the next look at the clock nearer.</summary>
    public int StepsOf(Action work)
    {
        Budget.CountSteps(int.MaxValue);
        work();
        var left = StepsToNextLook();
        return StepsToNextLook() - left;
    }

    private int StepsToNextLook()
    {
        var steps = 0;
        for (var looks = _looks; looks == _looks; steps++)
            Budget.CountSteps(1);
        return steps;
    }
}
