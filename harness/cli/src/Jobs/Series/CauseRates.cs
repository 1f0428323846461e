using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// <c>rates.jsonl</c> of a run: how often a plan reproduced the run's causes on builds that have them. Comparisons,
/// repeats, <c>shrink</c> and the steps of a bisection add to it.
/// </summary>
internal sealed class CauseRates(RunFolder run, Plan plan)
{
    private readonly string _path = Path.Combine(run.Root, "rates.jsonl");
    private readonly string _plan = Convert.ToHexStringLower(SHA256.HashData(PlanFile.Bytes(plan)));

    public void Add(string signature, int shown, int runs) =>
        CacheFile.Append(_path, new Entry(_plan, signature, shown, runs));

    public Tally Read(string signature)
    {
        var entries = CacheFile.Read<Entry>(_path).FindAll(entry => entry.Plan == _plan
            && entry.Signature == signature
            && entry is { Shown: >= 0, Runs: <= Statistics.MaxRepeats }
            && entry.Shown <= entry.Runs);
        return new Tally(entries.Sum(entry => entry.Shown), entries.Sum(entry => entry.Runs), Findings: 0);
    }

    private sealed record Entry(string Plan, string Signature, int Shown, int Runs);
}
