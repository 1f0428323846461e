using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>A violation of the candidate, or a difference from the base, at the last step of a life.</summary>
/// <param name="Subject">The call, the query, <c>read</c> or <c>start</c>; of a violation, its kind.</param>
/// <param name="Item">What an approval must name: the input, the fact, or the words that differ.</param>
internal sealed record LifeChange(LifeTrial Trial, Direction Direction, string Subject, string Item)
{
    public const string Protocol = "lives";

    public string Item { get; } = ApprovalLine.Clean(Item);

    public Life Life => Trial.Life;

    /// <summary>One of <see cref="LifeOutcome.Fields"/>.</summary>
    public required string Field { get; init; }

    /// <summary>The base's words; empty for a fact that is gained.</summary>
    public string Old { get; init; } = "";

    /// <summary>The candidate's words or violation; empty for a fact that is lost.</summary>
    public string Now { get; init; } = "";

    /// <summary>What an approval names in place of the subject and the item; null if it names those.</summary>
    public ReportedField? Reported { get; init; }

    /// <summary>The query or read whose error is reworded; null for other changes.</summary>
    public string? Request { get; init; }

    /// <summary>Checks whether an outcome of either build has the candidate's side of this change.</summary>
    public Predicate<LifeOutcome> IsIn { get; init; } = _ => false;

    /// <summary>Whether the builds part ways, so that only invariants are checked until they agree.</summary>
    public bool Forks { get; init; }

    /// <summary>The fact, query or text that the rest of the life ignores; null for none.</summary>
    public string? Hides { get; init; }

    /// <summary>Whether the candidate refuses a call or a start that the base does not, and stores nothing.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>Whether the candidate's node has exited, which a timer can also cause.</summary>
    public bool IsExit { get; init; }

    /// <summary>The id of the fixed bug that explains this change.</summary>
    public string? Fixes { get; init; }

    /// <summary>The id of the fixed bug that this violation brings back. It counts even if the base has it.</summary>
    public string? Returns { get; init; }

    public bool IsViolation => Direction == Direction.Broken && Field == LifeOutcome.Violations;

    /// <summary>Whether a violation of both builds strikes a value that it spares on the base.</summary>
    public bool AddsToHarm => Direction == Direction.Broken && Field is LifeOutcome.Rows or LifeOutcome.Entries;

    public Severity Severity => IsViolation ? ExitTable.Classify(LifeViolations.HarmOf(Now))
        : Direction != Direction.Broken ? Severity.Change
        : Field == LifeOutcome.Missed ? Severity.Outage
        : Severity.Grave;

    /// <summary>Says why it fails even without <c>--same-answers</c>; null if it does not.</summary>
    public string? Objection => this switch
    {
        { Field: LifeOutcome.Missed } => "a step that was not tested has not passed",
        { Direction: Direction.Broken } => "a node must never do that, whatever is approved",
        { Direction: Direction.Safer or Direction.New or Direction.Reworded } => null,
        { Direction: Direction.Halts } => "the base's node does not stop or stall in this way",
        { Field: LifeOutcome.Queries or LifeOutcome.Writes or LifeOutcome.Leftovers } => null,
        { Direction: Direction.Looser } => "a guard no longer refuses this input",
        { Field: LifeOutcome.Reads } => Life.Has("rows") ? "a row that was changed on the disk is read" : null,
        { Direction: Direction.Stricter } => "a new refusal needs an approval",
        { Forks: true, Field: LifeOutcome.Answer } when Trial.Base!.IsRefused != Trial.Candidate.IsRefused =>
            "a refused call must store nothing",
        { Forks: true } or { Field: LifeOutcome.Answer } => null,
        _ => "a change to stored or reported keys, epochs or envelopes needs an approval",
    };

    /// <summary>The key of the report's entry, and of the approval's line, that this change belongs to.</summary>
    public string Entry => Direction switch
    {
        Direction.Broken when IsViolation => Returns ?? FactChanges.Generalize(Now),
        Direction.Reworded => $"{Direction} {Item}",
        _ => $"{Direction} {Reported?.Subject ?? Subject}",
    };

    /// <summary>The position of its harm, the worst first.</summary>
    public (Direction, int) Rank => (Direction, IsViolation ? LifeViolations.Rank(Now) : LifeViolations.All.Length);

    /// <summary>The line that approves this item, with this life as its example.</summary>
    public ApprovalLine Line => ApprovalLine
        .Create(Direction, Reported?.Subject ?? Subject, [Reported?.Item ?? Item], $"{Life}", Old)
        .WithValues(Direction == Direction.Reworded ? [] : [Now]);

    /// <summary>Lists this change as an approval may name it: by a call's field, or by its own step and fact.</summary>
    public LifeChange[] ListForms() => Reported is null ? [this] : [this, this with { Reported = null }];

    public bool IsNamedBy(ApprovalLine line) =>
        line.Names(Direction, Reported?.Subject ?? Subject, Reported?.Item ?? Item);

    public static LifeChange OfViolation(LifeTrial trial, string violation) =>
        new(trial, Direction.Broken, LifeViolations.Split(violation).Kind, violation)
        {
            Field = LifeOutcome.Violations,
            Now = violation,
            IsIn = outcome => outcome[LifeOutcome.Violations].Contains(violation),
            IsExit = LifeViolations.Split(violation).Kind
                is LifeViolations.Stops or LifeViolations.PeerStops or LifeViolations.Crashes,
        };

    public static string Label(string line) => $"{Protocol}: {line}";
}
