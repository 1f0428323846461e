using System.Globalization;

namespace Elastickv.Jepsen.Harness.Records.Costs;

/// <summary>One measure of a candidate, divided by that of its baseline.</summary>
/// <param name="Name">The measure's name in <c>--budget</c>.</param>
/// <param name="Low">The lower end of the ratio's 95% confidence interval.</param>
/// <param name="High">Its upper end.</param>
internal sealed record CostRatio(string Name, string Unit, double Baseline, double Candidate, double Low, double High)
{
    public double Ratio => Candidate / Baseline;

    public bool HigherIsBetter { get; init; }

    /// <summary>The worst ratio that the budget allows; null if there is no budget.</summary>
    public double? Limit { get; init; }

    public BudgetStatus? Status =>
        Limit is not { } limit ? null
        : (HigherIsBetter ? Low >= limit : High <= limit) ? BudgetStatus.Kept
        : (HigherIsBetter ? High < limit : Low > limit) ? BudgetStatus.Exceeded
        : BudgetStatus.Unresolved;

    /// <summary>The estimated measuring time needed to resolve an inconclusive ratio; null if over an hour.</summary>
    public double? SecondsToDecide { get; init; }

    /// <summary>
    /// Formats the ratio and its interval, with enough digits that rounding does not move a bound onto or across the
    /// limit.
    /// </summary>
    public string FormatRatio()
    {
        const int MaxDigits = 6;
        var digits = 2;
        while (digits < MaxDigits && (IsHidden(Low) || IsHidden(High)))
            digits++;
        return $"{Format(Ratio)} ({Format(Low)}-{Format(High)})";

        bool IsHidden(double end) =>
            Limit is { } limit && Math.Round(end, digits).CompareTo(Math.Round(limit, MaxDigits))
                != Math.Round(end, MaxDigits).CompareTo(Math.Round(limit, MaxDigits));

        string Format(double value) => value.ToString($"F{digits}", CultureInfo.InvariantCulture);
    }

    public string FormatBudget() => Limit is null
        ? ""
        : string.Create(CultureInfo.InvariantCulture, $"at {(HigherIsBetter ? "least" : "most")} {Limit:0.00#}");

    public string FormatStatus() => (Status, SecondsToDecide) switch
    {
        (null, _) => "",
        (BudgetStatus.Kept, _) => "kept",
        (BudgetStatus.Exceeded, _) => "exceeded",
        (_, { } seconds) => $"unknown, needs about {(int)Math.Ceiling(seconds / 60)} min",
        _ => "unknown, too close to decide",
    };

    public override string ToString() =>
        $"{Name} {FormatRatio()}{(Limit is null ? "" : $", budget {FormatBudget()}: {FormatStatus()}")}";
}
