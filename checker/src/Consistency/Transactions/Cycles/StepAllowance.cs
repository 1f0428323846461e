using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;

/// <summary>
/// A step limit on the search for a better example of a known dependency cycle. The check continues when the steps run
/// out.
/// </summary>
internal sealed class StepAllowance(long steps, CheckBudget budget)
{
    private const int StepsBetweenTimeChecks = 1 << 12;

    private long _left = steps;
    private long _nextLook = steps;

    /// <summary>Consumes steps. Returns false once the steps or the time have run out.</summary>
    public bool Take(int count)
    {
        _left -= count;
        if (_left > 0 && _left <= _nextLook)
        {
            _nextLook = _left - StepsBetweenTimeChecks;
            if (budget.TimeIsUp)
                _left = 0;
        }

        return _left > 0;
    }
}
