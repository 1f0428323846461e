using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>Reports which optional settings were observed to take effect. Always returns a valid verdict.</summary>
internal sealed class SettingChecker(ImmutableArray<SettingRow> rows) : IChecker
{
    public string Name => "settings";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var seen = run.Timeline.Select(entry => entry.Data).OfType<SettingSeen>()
            .Select(one => one.Setting).Distinct(StringComparer.Ordinal)
            .ToImmutableSortedDictionary(name => name, _ => 1L, StringComparer.Ordinal);
        var unseen =
            from row in rows
            where !seen.ContainsKey(row.Name)
            let why = (row.Log ?? row.Metric) is null
                ? "it was set, but nothing can show whether the node used it"
                : "it was set, but no node showed a sign of it"
            select new Untested(UntestedReason.NotApplicable, row.Name, why);
        return new CheckResult(Name, Verdict.Valid, [], seen) { NotTested = [.. unseen] };
    }
}
