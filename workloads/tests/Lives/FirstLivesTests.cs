using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class FirstLivesTests
{
    private static readonly Build Leaks = When(life => life.HasKeys, LifeOutcome.Violations, LifeViolations.KeyOnDisk);
    private static readonly Build AddsKey = When(life => life.HasKeys, LifeOutcome.Keys, "mode 644");

    [Test]
    public async Task A_harm_is_shown_once_at_its_first_step()
    {
        var seen = await PreviewAsync(Correct, Leaks);

        Assert.That(seen.Select(one => (one.IsGrave, one.Change.Life.LastStep)), Is.EqualTo([(true, "bootstrap")]));
    }

    [Test]
    public async Task What_the_base_shares_is_not_shown() => Assert.That(await PreviewAsync(Leaks, Leaks), Is.Empty);

    [Test]
    public async Task An_approved_change_is_not_shown()
    {
        var change = (await PreviewAsync(Correct, AddsKey)).Single().Change;

        Assert.That(await PreviewAsync(Correct, AddsKey, change.Line), Is.Empty);
    }

    [Test]
    public async Task A_time_out_hides_only_what_is_not_grave([Values] bool isGrave)
    {
        var hangs = When(life => life.HasKeys, LifeOutcome.Stuck, "the call gets no answer");
        var other = isGrave ? Leaks : AddsKey;

        var seen = await PreviewAsync(Correct, (life, runs, now) => hangs(life, runs, other(life, runs, now)));

        Assert.That(seen, Has.Count.EqualTo(isGrave ? 1 : 0));
    }

    [Test]
    public async Task A_full_comparison_rules_on_each_of_them()
    {
        var taken = new HashSet<string>(StringComparer.Ordinal);

        await CompareAsync(Correct, (life, _, outcome) =>
        {
            taken.Add($"{life}");
            return outcome;
        });

        Assert.That(taken, Is.SupersetOf(FirstLives.All.Select(life => $"{life}")));
    }

    private static async Task<List<LifeFinding>> PreviewAsync(Build old, Build now, params ApprovalLine[] approvals)
    {
        await using var lanes = Lend(new(new FakeRunner(old), new FakeRunner(now)));
        var seen = new List<LifeFinding>();
        await FirstLives.PreviewAsync(lanes, new([], []), [.. approvals], seen.Add, CancellationToken.None);
        return seen;
    }
}
