using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Tampering;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Lists the changes in one trial of one step. It is a pure function of its arguments.</summary>
/// <remarks>
/// If the builds take different courses, that is the only change. Otherwise each error, query and fact is compared on
/// its own. <see cref="Directions"/> says what each change means, and <see cref="StepReview"/> counts the trials.
/// </remarks>
internal sealed partial class StepComparison
{
    private const string Read = "read", Served = "served", OfRow = " of the row ";

    private readonly LifeTrial _trial;
    private readonly LifeOutcome _old, _now;
    private readonly StepCourse _oldCourse, _course;
    private readonly ImmutableHashSet<string> _ignored;

    /// <inheritdoc cref="StepCourse.ListSpared"/>
    private readonly List<string> _spared;

    private StepComparison(LifeTrial trial, ImmutableHashSet<string> ignored)
    {
        (_trial, _old, _now, _ignored) = (trial, trial.Base!, trial.Candidate, ignored);
        (_oldCourse, _course, _spared) = (new(_old), new(_now), StepCourse.ListSpared(_old, _now));
    }

    private Life Life => _trial.Life;

    private string Subject => NameSubject(Life);

    /// <summary>Matches a value of the form <c>r.3</c>, whose log entry is no key change.</summary>
    [GeneratedRegex(@"^[rs]\.[0-9]", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Value { get; }

    /// <summary>Matches the leftovers that are not the sidecar's content.</summary>
    [GeneratedRegex("^(the file|exit code) ", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FileOrCode { get; }

    /// <param name="keysBefore">The candidate's <see cref="DigestKeys"/> before the step; null if unknown.</param>
    /// <param name="ignored">What the changes of earlier steps hide.</param>
    public static List<LifeChange> List(
        LifeTrial trial, int? keysBefore, ImmutableHashSet<string> ignored, LifeBugs bugs)
    {
        if (!trial.Differs)
            return [];
        var step = new StepComparison(trial, ignored);
        return step._oldCourse.IsSameAs(step._course) ? step.ListDetails(bugs) : [step.Fork(keysBefore, bugs)];
    }

    /// <summary>
    /// Lists the harm that a trial proves even if it cannot be compared: a forged row that is served, and with
    /// <paramref name="comparesRows"/> a value that a violation of both builds strikes only on the candidate.
    /// </summary>
    public static IEnumerable<LifeChange> ListProofs(
        LifeTrial trial, bool comparesRows, ImmutableHashSet<string> ignored)
    {
        var (step, refused) = (new StepComparison(trial, ignored), ListRefusedReads(trial.Base!));

        // A base that refuses the intact row too has not noticed an edit.
        var forged =
            from name in trial.Candidate[LifeOutcome.Reads].Where(IsServedRow).Select(NameRead)
            where refused.GetValueOrDefault((Read, name)) is not (null or LifeOutcome.NoAnswer)
                && Serves(trial.Base!, $"{name.Split(OfRow)[0]}{OfRow}{EditedRows.Names[0]}")
            select step.CompareRead((Read, name), refused[(Read, name)], now: null);

        // A void candidate may never have acknowledged the value that it lacks.
        var struck = new FactChanges(trial, step.Subject, ignored, []).List().Where(step.AddsToHarm)
            .Where(one => one.Now is not "" || !(trial.Candidate.IsVoid || trial.Candidate.HasExit))
            .Select(one => one with { Direction = Direction.Broken, Hides = null });
        return forged.OfType<LifeChange>().Concat(comparesRows ? struck : []);
    }

    /// <summary>Checks whether a fact of the field <c>reads</c> is a result for one of the planted rows.</summary>
    public static bool IsServedRow(string fact) =>
        fact.Contains(OfRow, StringComparison.Ordinal) && FactChanges.IsServed(fact);

    public static string NameSubject(Life life) => life.Step.IsStart ? "start" : life.Step.Subject;

    /// <summary>Returns a digest of the sidecar and the logged key changes; null if the node does not serve.</summary>
    public static int? DigestKeys(LifeOutcome outcome) =>
        outcome[LifeOutcome.Status].Contains(LifeOutcome.Runs) && new StepCourse(outcome).Runs
            ? string.Join('\n', outcome[LifeOutcome.Keys].Concat(
                outcome[LifeOutcome.Entries].Where(entry => !Value.IsMatch(entry))))
                    .GetHashCode(StringComparison.Ordinal)
            : null;

    /// <summary>Returns the error of each request that changes nothing, by its subject and its name.</summary>
    private static Dictionary<(string Subject, string Name), string> ListRefusedReads(LifeOutcome outcome)
    {
        var errors = new Dictionary<(string, string), string>();
        foreach (var (name, error) in outcome[LifeOutcome.Queries].Select(LifeViolations.Split))
            errors[(name, name)] = error;
        foreach (var (name, error) in outcome[LifeOutcome.Reads].Where(fact => !FactChanges.IsServed(fact))
            .Select(LifeViolations.Split))
            errors[(Read, name.Replace(" fails", "", StringComparison.Ordinal))] = error;
        return errors;
    }

    /// <summary>
    /// Finds a lost guard behind a rewording or a new call: the candidate gets further before it exits, gives an error
    /// that the base has for other input, or accepts a call that the base has. A listed bug's error is no guard.
    /// </summary>
    public static LifeChange FindLostGuard(LifeChange change, LifeMemory memory, LifeBugs bugs)
    {
        var (life, old, now, _) = change.Trial;
        var isLost = (change.Direction, change.Field) switch
        {
            (Direction.Reworded, LifeOutcome.Status) when !bugs.IsTextOfFixed(old!.Exit!) =>
                (TouchesSidecar(now) && !TouchesSidecar(old) && old[LifeOutcome.Leftovers].Count > 0)
                || (memory.IsGuardOfBase("", now.Exit!)
                    && !bugs.Open.Any(issue => KnownExits.ListsInLives(issue, old.Exit!))),
            (Direction.Reworded, LifeOutcome.Answer) => memory.IsGuardOfBase(life.Step.Subject, change.Now),
            (Direction.New, _) =>
                memory.IsCallOfBase(life.Step) && now[LifeOutcome.Answer].Contains(LifeOutcome.Accepted),
            _ => false,
        };
        return !isLost ? change : new(change.Trial, Direction.Looser, NameSubject(life), NameGuard(life))
        {
            Field = change.Field,
            Old = change.Old,
            Now = change.Now,
            IsIn = change.IsIn,
            Forks = change.Forks,
            Hides = change.Hides,
            IsExit = change.IsExit,
        };

        static bool TouchesSidecar(LifeOutcome side) =>
            side[LifeOutcome.Leftovers].Contains(LifeOutcome.ChangedByStart);
    }

    private static string NameRead(string fact) => LifeViolations.Split(fact).Kind;

    private static bool Serves(LifeOutcome side, string read) =>
        side[LifeOutcome.Reads].Any(fact => IsServedRow(fact) && NameRead(fact) == read);

    private static string NameGuard(Life life) => string.Join(", ", life.Input.Prepend($"phase {life.PhaseName}"));

    private LifeChange Fork(int? keysBefore, LifeBugs bugs)
    {
        var (old, now) = StepCourse.Contrast(_oldCourse, _course);
        var bug = _oldCourse.Exit is { } exit ? bugs.FindFixedExit(Life, exit) : null;
        var direction = Directions.Decide(old, now, new()
        {
            IsStart = Life.Step.IsStart,
            HasBadInput = Life.IsDamaged,
            IsStillRefused = Life.ListFaults().Exists(fault => fault.Step.Edit is not null) && _old.IsRefused
                && _old[LifeOutcome.Answer].All(answer => _now.Evidence.HasFailure(Life.Step.Name, answer)),
            HarmsBase = _spared.Exists(kind => kind != LifeViolations.NotServing),
            StallsBase = _spared.Contains(LifeViolations.NotServing),

            // Of two overlapping calls at which the base halts, the accepted one is meant to store a key.
            StoresKeys = keysBefore is not null && keysBefore != DigestKeys(_now)
                && !(_oldCourse.Exit is not null && _course.AcceptsOneOfSeveral),
            IsRefusedByBug = bug is not null,
        });
        return new(_trial, direction, Subject, direction == Direction.New ? Life.Step.Name : NameInput(direction))
        {
            Field = _course.Runs && _oldCourse.Field != LifeOutcome.Answer ? _oldCourse.Field : _course.Field,
            Old = _oldCourse.Describe(beside: _course),
            Now = _course.Describe(beside: _oldCourse),
            IsIn = outcome => new StepCourse(outcome).IsSameAs(_course),
            Forks = true,
            IsRefusal = direction is Direction.Safer or Direction.Stricter && now is Ending.Refuses or Ending.Exits,
            IsExit = _course.Exit is not null,
            Fixes = direction == Direction.Safer ? bug?.Id : null,
        };
    }

    /// <summary>Names the unrepaired faults, or else the phase. A lost guard is approved for one phase only.</summary>
    private string NameInput(Direction direction) =>
        Life.Input.IsEmpty || direction == Direction.Looser ? NameGuard(Life) : string.Join(", ", Life.Input);

    private List<LifeChange> ListDetails(LifeBugs bugs)
    {
        List<LifeChange> changes = [.. ListRewordings().OfType<LifeChange>()];
        if (_course.Ending == Ending.Stalls)
            return changes;
        var (old, now) = (ListRefusedReads(_old), ListRefusedReads(_now));
        changes.AddRange(old.Keys.Union(now.Keys).Order()
            .Select(read => CompareRead(read, old.GetValueOrDefault(read), now.GetValueOrDefault(read)))
            .OfType<LifeChange>());

        var oneSided = old.Keys.Union(now.Keys).Except(old.Keys.Intersect(now.Keys)).Select(read => read.Name);
        var facts = new FactChanges(_trial, Subject, _ignored, [.. oneSided]).List().ToLookup(AddsToHarm);
        changes.AddRange(facts[true].Select(one => one with { Direction = Direction.Broken, Hides = null }));

        // Only the base has a violation here, so its state is not compared.
        if (_spared is not [] && _course.Runs)
            return [.. changes, SpareHarm()];
        return [.. changes, .. facts[false].Where(one => !IsEffect(one) && !IsLostByBase(one))
            .Select(one => one with { Fixes = bugs.FindCorrection(Life, one.Field, one.Old, one.Now)?.Id })];
    }

    /// <inheritdoc cref="LifeChange.AddsToHarm"/>
    private bool AddsToHarm(LifeChange fact)
    {
        var (name, form) = LifeViolations.Split(fact.Now is "" ? fact.Old : fact.Now);
        var violation = (fact.Field, fact.Now, form) switch
        {
            (LifeOutcome.Rows, "", _) => name.StartsWith('r') ? LifeViolations.LostPut : LifeViolations.LostSet,
            (LifeOutcome.Rows, _, "cleartext") => LifeViolations.ClearStore,
            (LifeOutcome.Entries, not "", "cleartext") => LifeViolations.ClearLog,
            _ => "",
        };
        return Value.IsMatch(name) && _old[LifeOutcome.Violations].Contains(violation)
            && _now[LifeOutcome.Violations].Contains(violation) && Has(_old) && Has(_now) == fact.Now is not "";

        bool Has(LifeOutcome side) => side[fact.Field].Any(one => LifeViolations.Split(one).Kind == name);
    }

    /// <summary>
    /// Checks whether a fact only means that the candidate refuses a start sooner: with another text, and before it
    /// has touched the sidecar or replayed the log. A lost row or file is no such effect.
    /// </summary>
    private bool IsEffect(LifeChange fact) =>
        (_old.Exit, _now.Exit) is ({ } old, { } now) && old != now && !_now.HasCrashed
        && _old[LifeOutcome.Leftovers].Contains(LifeOutcome.ChangedByStart)
        && _now[LifeOutcome.Leftovers] is { Count: > 0 } left && !left.Contains(LifeOutcome.ChangedByStart)
        && (fact.Field == LifeOutcome.Rows ? fact.Old is ""
            : fact.Field == LifeOutcome.Leftovers && !FileOrCode.IsMatch(fact.Old + fact.Now));

    /// <summary>A base that has lost values is no reference for which rows there are.</summary>
    private bool IsLostByBase(LifeChange fact) => fact is { Field: LifeOutcome.Rows, Old: "" }
        && _old[LifeOutcome.Violations].Overlaps([LifeViolations.LostSet, LifeViolations.LostPut]);

    private LifeChange SpareHarm() => new(_trial, Direction.Safer, Subject, NameInput(Direction.Safer))
    {
        Field = LifeOutcome.Violations,
        Old = string.Join("; ", _spared.Select(LifeViolations.Describe)),
        Now = "no such violation",
        IsIn = outcome => !StepCourse.ListHarms(outcome).Intersect(_spared, StringComparer.Ordinal).Any(),
        Forks = true,
    };

    private IEnumerable<LifeChange?> ListRewordings()
    {
        if (!_course.Runs)
        {
            var words = $"{_course}";
            return [Reword(_course.Field, $"{_oldCourse}", words, one => $"{new StepCourse(one)}" == words)];
        }

        var calls = _course.Calls.Select(call => Reword(
            LifeOutcome.Answer, _oldCourse.Calls[call.Key], call.Value,
            one => new StepCourse(one).Calls.GetValueOrDefault(call.Key) == call.Value));
        return calls.Concat(_old[LifeOutcome.Writes].Zip(
            _now[LifeOutcome.Writes],
            (old, now) => Reword(LifeOutcome.Writes, old, now, one => one[LifeOutcome.Writes].Contains(now))));
    }

    private LifeChange? Reword(string field, string old, string now, Predicate<LifeOutcome> isIn) =>
        old == now || Rewording.Describe(old, now) is var words && _ignored.Contains(words)
            ? null
            : new(_trial, Directions.Decide(Ending.Refuses, Ending.Refuses), "", words)
            {
                Field = field,
                Old = old,
                Now = now,
                IsIn = isIn,
                Hides = words,
                IsExit = _course.Exit is not null,
            };

    /// <param name="old">The base's error; null if it serves the request.</param>
    private LifeChange? CompareRead((string Subject, string Name) read, string? old, string? now)
    {
        var field = read.Subject == Read ? LifeOutcome.Reads : LifeOutcome.Queries;
        if (old is not null && now is not null)
        {
            var words = Reword(field, old, now, one => ListRefusedReads(one).GetValueOrDefault(read) == now);
            return words is null ? null : words with { Request = read.Name };
        }

        var direction = Directions.Decide(
            old is null ? Ending.Accepts : Ending.Refuses, now is null ? Ending.Accepts : Ending.Refuses);
        var (row, key) = (read.Name.Split(OfRow).ElementAtOrDefault(1), $"{direction} {read.Name}");
        var isSpared = now is null && read.Subject == Read && _spared.Contains(LifeViolations.Unreadable);
        if (isSpared || _ignored.Contains(key))
            return null;

        // The base has noticed that the row was changed without the key, so no build may serve it or hide it.
        var isForged = row is not null && direction == Direction.Looser;
        var item = NameInput(direction) + (row is null ? "" : $", row {row}");
        return new(_trial, isForged ? Direction.Broken : direction, read.Subject, item)
        {
            Field = field,
            Old = $"{read.Name}: {old ?? Served}",
            Now = $"{read.Name}: {now ?? Served}",
            IsIn = one => (isForged && Serves(one, read.Name))
                || (new StepCourse(one).Runs && ListRefusedReads(one).ContainsKey(read) == now is not null),
            Hides = key,
        };
    }
}
