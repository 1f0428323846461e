using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// Builds a plan's step list. Each method returns the new step's id, which is generated unless the caller supplies one.
/// </summary>
internal sealed class PlanBuilder
{
    private readonly List<Step> _steps = [];
    private int _faults;

    public ImmutableArray<Step> Steps => [.. _steps];

    /// <summary>The id of the step that was written last; null before the first.</summary>
    public string? LastId => _steps.Count == 0 ? null : _steps[^1].Id;

    public static string HealId(string fault) => $"{fault}-end";

    /// <summary>The kinds of faults in some steps, in the order in which they first occur.</summary>
    public static ImmutableArray<string> ListFaults(IEnumerable<Step> steps) =>
        [.. steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Distinct(StringComparer.Ordinal)];

    public string Inject(Fault fault, Trigger when, bool mayCostQuorum = false, string? id = null)
    {
        var numbered = string.Create(CultureInfo.InvariantCulture, $"f{++_faults}");
        return Add(
            new FaultBeginStep { Id = id ?? numbered, When = when, Fault = fault, MayCostQuorum = mayCostQuorum });
    }

    public string Heal(string fault, Trigger when, string? id = null) =>
        Add(new FaultEndStep { Id = id ?? HealId(fault), When = when, Fault = fault });

    public string Take(string action, Trigger when, uint? key = null, string? id = null) =>
        Add(new RolloutStep { Id = id ?? action, When = when, Action = action, Key = key });

    public string Capture(string fault, Trigger when, string label, string? id = null) =>
        Add(new CaptureStep { Id = id ?? $"{fault}-capture", When = when, Fault = fault, Label = label });

    public string Wait(Trigger when, bool isQuiet = false, string? id = null)
    {
        id ??= string.Create(CultureInfo.InvariantCulture, $"wait-{_steps.OfType<WaitStep>().Count() + 1}");
        return Add(new WaitStep { Id = id, When = when, Quiet = isQuiet });
    }

    /// <summary>Rounds to whole milliseconds, the precision of plan files.</summary>
    internal static TimeSpan Round(TimeSpan time) => TimeSpan.FromMilliseconds(Math.Round(time.TotalMilliseconds));

    internal string Add(Step step)
    {
        _steps.Add(step);
        return step.Id;
    }
}
