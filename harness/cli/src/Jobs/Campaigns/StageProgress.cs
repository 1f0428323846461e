using System.Globalization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Words how far a campaign's stage has got, and how long is left.</summary>
/// <param name="stages">All stages of the campaign, in order.</param>
/// <param name="at">The index of the current one.</param>
internal sealed class StageProgress(IReadOnlyList<StageTime> stages, int at)
{
    private readonly TimeSpan _expected = stages[at].Time + (stages[at].IsBeside ? stages[at - 1].Time : default);
    private readonly TimeSpan _later = stages.Skip(at + 1).Aggregate(TimeSpan.Zero, (sum, one) => sum + one.Time);

    /// <summary>Returns the stage's first line; null for a stage that has work only after a finding.</summary>
    public string? FormatStart() => _expected == TimeSpan.Zero ? null
        : $"stage {at + 1} of {stages.Count}: {stages[at].Name}"
            + (stages[at].IsBeside ? $", beside the {stages[at - 1].Name}" : "")
            + $", about {Format(_expected)}"
            + (_later > TimeSpan.Zero ? $"; {Format(_expected + _later)} left in all" : "");

    /// <param name="activity">The stage's own last line of progress, if any.</param>
    public string Format(TimeSpan elapsed, string? activity)
    {
        var name = stages[at].Name;
        if (activity?.StartsWith($"{name}: ", StringComparison.Ordinal) == true)
            return activity;
        var time = elapsed < _expected
            ? $"about {Format(_expected - elapsed)} left"
            : $"{Format(elapsed)} so far, which is longer than expected";
        return $"{name}: {time}{(activity is null ? "" : $" ({activity})")}";
    }

    private static string Format(TimeSpan time) => time < TimeSpan.FromMinutes(1)
        ? string.Create(CultureInfo.InvariantCulture, $"{Math.Ceiling(time.TotalSeconds):0} s")
        : string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min");
}
