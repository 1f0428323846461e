using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;
using static Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals.JournalSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

/// <summary>Harm that is added to a passing journal never passes, however the journals are cut or combined.</summary>
internal sealed class LedgerPropertyTests
{
    private static readonly Dictionary<string, JournalRecord> Harms = new(StringComparer.Ordinal)
    {
        ["crash"] = Crash,
        ["unprovoked exit"] = Crash with { Kind = SightingKind.Exit, Key = "wrong key", IsUnprovoked = true },
        ["grave sighting"] = Crash with { Kind = SightingKind.Harm, Key = "nonce-reused" },
        ["invalid run"] = EndRun(Verdict.Invalid),
        ["failing difference"] = new JournalRecord.Answered(
            IsLives: false, Equal with { Differences = [new("GET differs", ["GET k"], "GET", "1", "2")] })
        {
            IsAddition = true,
        },
        ["returned bug"] = new JournalRecord.BugTested(new("U-1", "it exited") { Verdict = Verdict.Invalid }),
        ["exceeded budget"] = new JournalRecord.Measured(new(CostReport.Clear, "encrypted", default)
        {
            Ratios = [new("write-throughput", "ops/s", 2, 1, 0.4, 0.6) { HigherIsBetter = true, Limit = 0.9 }],
        }),
    };

    private static IEnumerable<string> Names => Harms.Keys;

    [Test]
    public void Splice_harm_in_any_trial_of_any_attempt_never_passes([ValueSource(nameof(Names))] string name)
    {
        var (earlier, own, later) = (Attempt(), Attempt(), Attempt());
        Assert.That(Decide(earlier, own, later).Verdict, Is.EqualTo(Verdict.Valid));
        var expected = Harms[name] is JournalRecord.Sighting ? Verdict.Unknown : Verdict.Invalid;

        foreach (var (place, _) in own.Records.Index().Where(one => one.Item is JournalRecord.NodeBegan))
        {
            var harmed = own with { Records = own.Records.Insert(place + 1, Harms[name]) };
            var killed = harmed with { Records = harmed.Records[..(place + 2)] };
            StoredJournal[][] cases =
                [[harmed], [earlier, harmed], [harmed, later], [killed], [earlier, killed], [killed, later]];

            var results = cases.Select(journals => Decide(journals)).ToList();

            Assert.That(results.Select(result => result.Verdict), Is.All.EqualTo(expected), $"after line {place}");
        }
    }

    [Test]
    public void Cut_a_journal_that_lacks_a_byte_never_passes()
    {
        using var folder = new TestFolder();
        var journal = Attempt() with { Folder = folder.Path };
        var text = Format(journal);
        var cuts = text.Index().Where(one => one.Item == '\n')
            .SelectMany(one => (int[])[one.Index - 9, one.Index, one.Index + 1]).Prepend(0);

        foreach (var length in cuts)
        {
            File.WriteAllBytes(JournalFiles.Locate(journal), text[..length]);

            Assert.That(Passes(folder), Is.EqualTo(length == text.Length), $"{length} bytes");
        }
    }

    [Test]
    public void Cut_a_compressed_journal_that_lacks_a_record_never_passes()
    {
        using var folder = new TestFolder();
        JournalFiles.Write(Attempt() with { Folder = folder.Path });
        var path = Directory.GetFiles(folder.Path).Single();
        var packed = File.ReadAllBytes(path);
        Assert.That(Passes(folder), Is.True);

        // The last bytes hold only the end of the block and a checksum.
        for (var length = packed.Length - 16; length >= 0; length -= packed.Length / 20)
        {
            File.WriteAllBytes(path, packed[..length]);

            Assert.That(Passes(folder), Is.False, $"{length} bytes");
        }
    }

    [Test]
    public void Union_order_and_copies_change_nothing([Range(1, 8)] int seed)
    {
        var random = new Random(seed);
        var harms = random.GetItems([.. Harms.Values], seed % 4);
        StoredJournal[] journals = [Attempt(), .. harms.Select(harm => Pass(harm)), Begin(), Attempt()];
        var whole = Decide(journals);
        var copies = random.GetItems(journals, 4)
            .Select(one => one with { Records = one.Records[..random.Next(1, one.Records.Length + 1)] });
        StoredJournal[] mixed = [.. journals, .. copies];
        random.Shuffle(mixed);

        var result = Decide(mixed);

        Assert.That(whole.Verdict == Verdict.Valid, Is.EqualTo(harms is []));
        Assert.That(result.Verdict, Is.EqualTo(whole.Verdict));
        Assert.That(result.Objections, Is.EqualTo(whole.Objections));
    }

    [Test]
    public void Union_a_killed_attempt_and_a_clean_one_pass()
    {
        var (before, clean, after) = (Attempt(), Attempt(), Attempt());

        foreach (var whole in (StoredJournal[])[before, after])
        {
            var killed = Enumerable.Range(1, whole.Records.Length - 1)
                .Select(length => whole with { Records = whole.Records[..length] });

            Assert.That(killed.Select(one => Decide(one, clean).Verdict), Is.All.EqualTo(Verdict.Valid));
        }
    }

    [Test]
    public void Union_a_missing_predecessor_is_unknown()
    {
        var (first, second) = (Begin(), Begin());
        var resumed = second.With(first.Plan! with { Previous = first.Head.Id }, EndRun(Verdict.Valid), End);

        Assert.That(Decide(first, resumed).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(Decide(resumed).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void Silence_a_base_without_the_sighting_excuses_nothing([Values] SightingKind kind)
    {
        var seen = Crash with { Kind = kind };
        var asked = new JournalRecord.NodeBegan(1, "n1", IsBase: true);

        Assert.That(Decide(Pass(seen, asked, seen with { IsBase = true })).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(Decide(Pass(seen, asked)).Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(Decide(Pass(seen)).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void Silence_a_run_passes_only_with_the_comparison_of_its_own_attempt()
    {
        var (run, other) = (EndRun(Verdict.Invalid, "redis-incompatible"), EndRun(Verdict.Valid));
        var comparison = new BuildComparison(Verdict.Valid, "the base has it too", []);
        var compared = new JournalRecord.Compared(Run.Id, run.Entry.Folder!, comparison);
        var misplaced = compared with { Folder = other.Entry.Folder! };

        Assert.That(Decide(Pass(run, compared)).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(Decide(Pass(run, misplaced)).Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(Decide(Pass(run)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public void Swap_what_both_builds_show_passes_whichever_shows_it_first([Range(1, 8)] int seed)
    {
        var random = new Random(seed);
        var sightings = Enumerable.Range(1, 6).SelectMany(number =>
        {
            var (kind, isBase) = ((SightingKind)random.Next(3), random.Next(2) == 0);
            var seen = Crash with { Kind = kind, Key = $"error {number}", IsBase = isBase };
            return (JournalRecord[])[seen, seen with { IsBase = !isBase }];
        }).ToArray();
        random.Shuffle(sightings);

        Assert.That(Decide(Pass(sightings[..5]), Pass(sightings[5..])).Verdict, Is.EqualTo(Verdict.Valid));
    }

    /// <summary>Has a finished trial that expects a refusal, a void one, and one that never ended.</summary>
    private static StoredJournal Attempt() => Pass(
        new JournalRecord.Answered(IsLives: false, Equal),
        new JournalRecord.BugTested(new("U-1", "it passed") { Verdict = Verdict.Valid }),
        new JournalRecord.TrialBegan(1, "done", Folder: null),
        new JournalRecord.NodeBegan(1, "n1", IsBase: false),
        new JournalRecord.TrialEnded(1, IsDone: true, ["wrong key"]),
        new JournalRecord.TrialBegan(2, "void", Folder: null),
        new JournalRecord.NodeBegan(2, "n1", IsBase: false),
        new JournalRecord.TrialEnded(2, IsDone: false, []),
        new JournalRecord.TrialBegan(3, "cut", Folder: null),
        new JournalRecord.NodeBegan(3, "n1", IsBase: false));

    private static bool Passes(TestFolder folder)
    {
        try
        {
            return Ledger.Decide(JournalFiles.Read(folder.Path, PlanSample.Faults)).Verdict == Verdict.Valid;
        }
        catch (StoreException)
        {
            return false;
        }
    }
}
