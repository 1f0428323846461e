using System.IO.Compression;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>
/// 454 guard cases of elastickv d9a031d, recorded by a prototype: a family, a case, a step and its outcome.
/// </summary>
internal static class RecordedGuards
{
    /// <summary>The cases that have no row, each as a pattern and the reason.</summary>
    public static readonly (string Pattern, string Reason)[] LeftOut =
    [
        ("fill", "It fills 64 MiB, which takes longer than all other cases together."),
        ("call voter", "It waits up to 30 s for a leader to notice that its quorum is lost."),
        ("park, call rotate-raft", "It holds the node's registration task across six calls."),
        ("^GB, start, peer", "A life has either two Raft groups or two nodes."),
    ];

    /// <summary>The prototype's spellings and ours.</summary>
    private static readonly (string Pattern, string Replacement)[] Spellings =
    [
        (", (park|release|sidecar kept)| wait=1| large", ""),
        ("check|call put", "write"),
        ("survey", "call enable-storage, call enable-raft"),
        (", tick", " tick"),
        (", rows", ", rows, start"),
        ("at=8", "at=1"),
        ("at=9", "at=2"),
        ("port=0", "group=1"),
        ("port=3", "group=2"),
        (@"\*peers.bin", "peers"),
        ("fsm.db", "store"),
        (@"\*.fsm", "snapshot"),
        ("oversized, start", "oversized, start small-files"),
        ("start, sidecar oversized", "start small-files, sidecar oversized"),
        ("(held call rotate-raft), call", "$1 send"),
        ("read 1 (held call rotate-raft)", "read apply $1"),
        ("read 1 held", "read check held"),
        ("read 3 held", "read apply held"),
        ("^B, start, peer(.*), call add(.*), write$", "PB,$1$2"),
        ("^PB,,", "PB,"),
        ("^PB, no-path", "PB, restart without sidecarPath"),
        ("^PB, torn", "PB, sidecar torn"),
        ("^PB, misnamed", "PB, misname"),
    ];

    public static ILookup<string, (string Step, string Outcome)> Cases { get; } = Read();

    public static string Translate(string text) => Spellings.Aggregate(
        text,
        (done, one) => Regex.Replace(done, one.Pattern, one.Replacement, RegexOptions.None, TimeSpan.FromMinutes(1)));

    public static bool Matches(string text, string pattern) =>
        Regex.IsMatch(text, pattern, RegexOptions.None, TimeSpan.FromMinutes(1));

    /// <summary>Lists the outcome that a life would have at each recorded step of a lone node's case.</summary>
    public static IEnumerable<(Life Life, LifeOutcome Outcome)> ListOutcomes(string text, GuardCase row)
    {
        var (steps, at, cutovers) = (text.Split(", "), 0, row.Phase.Stage);
        foreach (var (step, seen) in Cases[text])
        {
            at = Array.FindIndex(steps, at + 1, one => one == step);
            var taken = Translate(string.Join(", ", steps[..(at + 1)])).Split(", ").Length;
            var life = row.Life.ListPrefixes()[row.Phase.Depth + taken];
            cutovers += !seen.StartsWith("OK", StringComparison.Ordinal) ? ""
                : step.Contains("enable-storage", StringComparison.Ordinal) ? "S"
                : step.Contains("enable-raft", StringComparison.Ordinal) ? "R" : "";
            yield return (life, Describe(step, seen, cutovers).Complete(life));
        }
    }

    private static LifeOutcome Describe(string step, string seen, string cutovers)
    {
        var outcome = new LifeOutcome();
        if (Matches(seen, "^(halts, )?exit "))
            return outcome.Add(
                LifeOutcome.Status, LifeOutcome.Exits + ErrorSignature.Of(seen.Split(": ", 2)[1].Split("; files ")[0]));

        // The prototype also calls a value unreadable that is absent.
        (bool Shows, string Field, string Fact)[] facts =
        [
            (Matches(seen, @"unreadable \['"),
                LifeOutcome.Violations, step is "start groups" ? LifeViolations.LostPut : LifeViolations.Unreadable),
            (Matches(seen, @"cleartext \['store") && cutovers.Contains('S'),
                LifeOutcome.Violations, LifeViolations.ClearStore),
            (Matches(seen, @"cleartext \[[^\]]*log") && cutovers.Contains('R'),
                LifeOutcome.Violations, LifeViolations.ClearLog),
            (Matches(seen, "; put (?!OK)"), LifeOutcome.Writes, "fails"),
        ];
        return facts.Where(one => one.Shows).Aggregate(outcome, (all, one) => all.Add(one.Field, one.Fact));
    }

    private static ILookup<string, (string, string)> Read()
    {
        using var packed = typeof(RecordedGuards).Assembly.GetManifestResourceStream("guards-d9a031d.tsv.gz")!;
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        return text.ReadToEnd().TrimEnd().Split('\n').Select(line => line.Split('\t'))
            .ToLookup(fields => fields[1], fields => (fields[2], fields[3]), StringComparer.Ordinal);
    }
}
