using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// A violation of the candidate build, or a difference from the base build, after a sequence of steps.
/// </summary>
/// <param name="Field">One of <see cref="LifeOutcome.Fields"/>.</param>
/// <param name="IsAdded">Whether it is the candidate that has the fact.</param>
internal sealed partial record LifeChange(LifeTrial Trial, string Field, string Fact, bool IsAdded)
{
    public const string Protocol = "lives";

    private const string NeedsApproval = "that needs an approval";
    private const string StoredNeedsApproval = "a change to stored keys, epochs or envelopes needs an approval";

    /// <summary>
    /// The id of the fixed bug that this violation reintroduces. A regression fails the comparison even if the base
    /// build has it.
    /// </summary>
    public string? Returns { get; init; }

    /// <summary>The key that groups differences into one reported cause.</summary>
    public string Kind => Returns ?? $"{Field} {IsAdded} {Digits.Replace(Fact, "N")}";

    public bool IsViolation => Field == LifeOutcome.Violations;

    /// <summary>Whether the candidate's node has exited, which a timer can also cause.</summary>
    public bool IsExit => IsAdded && (IsViolation
        ? LifeViolations.Split(Fact).Kind is LifeViolations.Stops or LifeViolations.PeerStops
        : LifeOutcome.IsExit(Fact));

    [GeneratedRegex("[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Digits { get; }

    /// <summary>Matches key ids and value numbers, which vary with the test that first found a difference.</summary>
    [GeneratedRegex(@"(?<=key |\b[rs]\.)[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Ids { get; }

    /// <summary>
    /// Lists the differences between the builds' outcomes, excluding violations. If only one build stopped or stalled,
    /// lists only that.
    /// </summary>
    public static IEnumerable<LifeChange> ListDifferences(LifeTrial trial)
    {
        if (trial is not { Base: { } old, Candidate: var now })
            return [];
        string[] states = [LifeOutcome.Status, LifeOutcome.Peer, LifeOutcome.Stuck];
        var stop = states.SelectMany(name => List(name, isAdded: true).Concat(List(name, isAdded: false)))
            .Where(change => change.Fact != LifeOutcome.Runs).Take(1).ToList();
        return stop.Count > 0 ? stop : LifeOutcome.Fields.Skip(1).SelectMany(name =>
            List(name, isAdded: true).Concat(old[name].Count > now[name].Count ? List(name, isAdded: false) : []));

        IEnumerable<LifeChange> List(string name, bool isAdded) => (isAdded ? now : old)[name]
            .Where(fact => !(isAdded ? old : now)[name].Contains(fact))
            .Select(fact => new LifeChange(trial, name, fact, isAdded));
    }

    /// <summary>Counts how often each build has had this fact, or has lacked it.</summary>
    public Tally Count(IEnumerable<LifeTrial> all)
    {
        var trials = all.Where(one => one.Kind != TrialKind.Rested || IsViolation || IsExit).ToList();
        var baseHits = trials.Count(one => one.Base?[Field].Contains(Fact) == IsAdded);
        return new(
            trials.Count,
            trials.Count(one => one.Candidate[Field].Contains(Fact) == IsAdded),
            trials.TrueForAll(one => one.Base is null) ? null : baseHits);
    }

    public TwinDifference Describe()
    {
        var (cause, wrong) = Explain();
        var (fact, other) = (Ids.Replace(Fact, "N"), "(absent)");
        if (Field == LifeOutcome.Status)
            other = (IsAdded ? Trial.Base! : Trial.Candidate)[Field].FirstOrDefault(other);
        var (old, now) = IsAdded ? (other, fact) : (fact, other);
        return new TwinDifference(
            $"{Protocol}: {cause}",
            [.. Trial.Life.Describe()],
            Field,
            Trial.Base is null ? "none" : FormatOwn(Trial.Base, Trial.Candidate),
            FormatOwn(Trial.Candidate, Trial.Base))
        {
            IsOfLife = true,
            Life = IsViolation ? $"{Trial.Life}" : null,
            Violation = IsViolation ? Fact : null,
            Expected = IsViolation && IsAdded ? LifeViolations.DescribeExpected(Fact) : null,
            Actual = IsViolation && IsAdded ? $"on {NameNode()}, {LifeViolations.Describe(Fact)}" : null,
            Evidence = IsViolation && !IsAdded ? [] : [.. QuoteBase(), .. Trial.Candidate.Evidence.Lines],
            Wrong = wrong,
            MayBeIntended = wrong is NeedsApproval or StoredNeedsApproval,
            Returns = Returns,
            Approval = IsViolation ? null : ApprovedChanges.FormatLine(cause, old, now, $"{Protocol}: {cause}"),
            Reproduction = FormatFile(),
        };
    }

    /// <summary>Quotes why the base's node exited, since the signature of an error leaves out most of it.</summary>
    private IEnumerable<string> QuoteBase() => !IsViolation && Trial.Base is { HasExit: true } old
        ? old.Evidence.Lines.Select(line => $"the base's {line}")
        : [];

    private string NameNode() => Trial.Candidate.Nodes is [var first, ..] nodes
        ? (Fact.StartsWith(LifeViolations.PeerStops, StringComparison.Ordinal) ? first : nodes[^1]).Id
        : "the candidate";

    private (string Cause, string? Wrong) Explain() => Field switch
    {
        LifeOutcome.Violations =>
            (LifeViolations.Describe(Fact), "it breaks an invariant, which no approval can allow"),
        LifeOutcome.Status when Trial.HasNewCrashOnDamage =>
            ("a damaged node crashes", "the base's node did not crash"),
        LifeOutcome.Status when !IsAdded && Trial.Life.IsDamaged =>
            ("a damaged node runs that was refused before", "a guard no longer refuses this node"),
        LifeOutcome.Status when Trial is { Base.Exit: not null, Candidate.Exit: not null } =>
            ("a node is refused for another reason", null),
        LifeOutcome.Status or LifeOutcome.Peer or LifeOutcome.Stuck when IsAdded && !Trial.Life.Step.IsStart =>
            ($"{Trial.Life.Step.Subject} now stops or stalls a node", "the base's node kept running"),
        LifeOutcome.Status or LifeOutcome.Peer or LifeOutcome.Stuck => IsAdded
            ? ("a node stops or stalls that ran before", NeedsApproval)
            : ("a node runs that stopped or stalled before", null),
        LifeOutcome.Answer when Trial.Base is { IsUnsupported: false } old
            && old.IsRefused != Trial.Candidate.IsRefused =>
            ($"{Trial.Life.Step.Subject} is now {(old.IsRefused ? "accepted" : "refused")}",
                old.IsRefused ? "a guard no longer refuses this call" : NeedsApproval),
        LifeOutcome.Answer => ($"{Trial.Life.Step.Subject} answers differently", null),
        LifeOutcome.Report =>
            ("admin queries report a different encryption state", NeedsApproval),
        LifeOutcome.Leftovers => ("a node that exits leaves other files or another exit code", null),
        LifeOutcome.Reads when Trial.Life.Has("rows") =>
            ("a row that was changed on the disk is read differently", NeedsApproval),
        LifeOutcome.Writes or LifeOutcome.Reads or LifeOutcome.Queries => ($"{Field} are answered differently", null),
        _ => ($"the node stores {(Field == LifeOutcome.Rows ? "other" : "another")} {Field}", StoredNeedsApproval),
    };

    private string FormatOwn(LifeOutcome side, LifeOutcome? other) => string.Join("; ", side[Field]
        .Where(fact => IsViolation || other?[Field].Contains(fact) != true)
            .DefaultIfEmpty(IsViolation ? "none" : "(absent)"));

    /// <summary>
    /// Returns a <c>repro</c> file. Its last step expects no such violation or, for a difference, the base's result.
    /// </summary>
    private string FormatFile()
    {
        var expected = new JsonObject
        {
            [Field] = IsViolation
                ? new JsonObject { [LifeViolations.Split(Fact).Kind] = null }
                : Trial.Base!.ToJson()[Field]?.DeepClone(),
        };
        var rows = Trial.Life.ListPrefixes().Select(life => $"{(life.Depth == 0 ? "START" : "STEP")} {life.LastStep}");
        var pattern = expected.ToJsonString().Replace("$", @"\u0024", StringComparison.Ordinal);
        return $"rounds 3\nprotocol admin\n{string.Join('\n', rows)}\n  => {pattern}\n";
    }
}
