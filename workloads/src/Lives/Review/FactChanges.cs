using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Lists what two builds store or report differently after a step that they end alike.</summary>
/// <param name="ignored">What the changes of earlier steps hide.</param>
/// <param name="oneSided">The requests that only one build serves, whose contents have no counterpart.</param>
internal sealed partial class FactChanges(
    LifeTrial trial, string subject, ImmutableHashSet<string> ignored, HashSet<string> oneSided)
{
    /// <summary>One epoch leads to the next in every field, so a changed one hides them all.</summary>
    private const string Epoch = "epoch";

    private static readonly string[] Fields =
    [
        LifeOutcome.Keys, LifeOutcome.Registry, LifeOutcome.Rows, LifeOutcome.Entries, LifeOutcome.Header,
        LifeOutcome.Report, LifeOutcome.Leftovers, LifeOutcome.Answer, LifeOutcome.Reads,
    ];

    [GeneratedRegex("(?<![a-zA-Z0-9])[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Number { get; }

    [GeneratedRegex(@"(?<name>\w+)[ .](?<value>[0-9]+)\b", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NamedNumber { get; }

    [GeneratedRegex(@"(?<=\bepoch )[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex EpochValue { get; }

    /// <summary>Replaces the numbers, such as key ids, which vary with the life that shows a fact.</summary>
    public static string Generalize(string fact) => Number.Replace(fact, "N");

    /// <summary>Whether a fact of the field <c>reads</c> is a result, and not an error.</summary>
    public static bool IsServed(string fact) => LifeViolations.Split(fact).Detail.Split(' ') switch
    {
        [""] => true,
        [var count, "bytes"] => count.All(char.IsAsciiDigit),
        _ => false,
    };

    public IEnumerable<LifeChange> List() => Fields.Where(trial.DiffersIn).SelectMany(Compare);

    /// <summary>Pairs the named numbers of two facts of one form. True means that the second is higher.</summary>
    private static List<(string Name, bool? IsHigher)> CompareNumbers(string old, string now) =>
    [
        .. NamedNumber.Matches(old).Zip(NamedNumber.Matches(now), (one, other) => (
            one.Groups["name"].Value,
            one.Value == other.Value ? default(bool?) : Read(other) > Read(one))),
    ];

    /// <summary>Sorts first the fact that agrees in its first numbers, such as the key's id.</summary>
    private static string MarkOtherNumbers(string old, string now) =>
        string.Concat(CompareNumbers(old, now).Select(pair => pair.IsHigher is null ? '0' : '1'));

    private static BigInteger Read(Match number) =>
        BigInteger.Parse(number.Groups["value"].ValueSpan, CultureInfo.InvariantCulture);

    private IEnumerable<LifeChange> Compare(string field)
    {
        var (old, now) = (ListFacts(trial.Base!, field), ListFacts(trial.Candidate, field));
        var lost = old.Except(now, StringComparer.Ordinal).ToList();
        foreach (var fact in now.Except(old, StringComparer.Ordinal))
        {
            // A row may have several versions, so its counterpart need not be lost.
            var counterpart = (field == LifeOutcome.Rows ? old : lost).Where(one => Generalize(one) == Generalize(fact))
                .MinBy(one => MarkOtherNumbers(one, fact), StringComparer.Ordinal);
            var numbers = CompareNumbers(counterpart ?? "", fact).FindAll(pair => pair.IsHigher is not null);

            // The numbers after r and s name values, so another one makes it another fact.
            if (numbers is [] or [("r" or "s", _), ..])
            {
                yield return Create(field, $"gains \"{Generalize(fact)}\"", "", fact, number: null);
                continue;
            }

            lost.Remove(counterpart!);
            foreach (var (name, isHigher) in numbers)
            {
                var how = $"{name} {(isHigher == true ? "higher" : "lower")}";
                yield return Create(field, how, counterpart!, fact, name);
            }
        }

        foreach (var fact in lost)
            yield return Create(field, $"loses \"{Generalize(fact)}\"", fact, "", number: null);
    }

    private LifeChange Create(string field, string how, string old, string now, string? number)
    {
        // A report shows a new field after every step, so the first step says nothing about it.
        var isNewInReport = field == LifeOutcome.Report && old is "";

        // A read that leaves no fact was refused.
        var isNewlyServed = field == LifeOutcome.Reads && old is "" && LifeViolations.Split(now).Detail is "";
        var direction = Directions.Decide(isNewlyServed ? Ending.Refuses : Ending.Accepts, Ending.Accepts);
        return new(trial, direction, isNewInReport ? "" : subject, $"{field} {how}")
        {
            Field = field,
            Old = old,
            Now = now,
            Reported = ReportedField.Find(trial, field, old, now),
            IsIn = outcome => now is ""
                ? new StepCourse(outcome).IsSameAs(new(trial.Candidate)) && !ListFacts(outcome, field).Contains(old)
                : ListFacts(outcome, field).Contains(now),
            Hides = number == Epoch ? Epoch : $"{field} {Generalize(now is "" ? old : now)}",
        };
    }

    private List<string> ListFacts(LifeOutcome outcome, string field) =>
    [
        .. trial.ListCompared(outcome, field)
            .Where(fact => field switch
            {
                LifeOutcome.Answer => !StepCourse.IsCallResult(fact),
                LifeOutcome.Reads => IsServed(fact),
                _ => true,
            })
            .Where(fact => !oneSided.Contains(LifeViolations.Split(fact).Kind)
                && (ignored.Count == 0 || !ignored.Contains($"{field} {Generalize(fact)}")))
            .Select(fact => ignored.Contains(Epoch) ? EpochValue.Replace(fact, "N") : fact)
            .Distinct(StringComparer.Ordinal),
    ];
}
