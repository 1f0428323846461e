using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>How a step went on one build, apart from all texts and facts.</summary>
internal sealed partial class StepCourse
{
    private const string NoAnswer = "no answer";
    private const int MaxQuotedCalls = 4;

    private readonly LifeOutcome _outcome;

    public StepCourse(LifeOutcome outcome)
    {
        _outcome = outcome;
        var calls = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var call in outcome[LifeOutcome.Answer].Select(fact => Reply.Match(fact)).Where(one => one.Success))
            calls[call.Groups["name"].Value] = IsUnanswered(call.Value) ? NoAnswer : call.Groups["reply"].Value;
        Calls = calls.ToImmutable();
        Exit = outcome.Exit
            ?? outcome[LifeOutcome.Peer].FirstOrDefault(LifeOutcome.IsExit)?[LifeOutcome.Exits.Length..];
        Ending = outcome switch
        {
            _ when Exit is not null => outcome.HasCrashed ? Ending.Crashes
                : outcome.Exit is null ? Ending.PeerExits
                : Ending.Exits,
            _ when outcome[LifeOutcome.Stuck].Count > 0 || Calls.GetValueOrDefault("") == NoAnswer => Ending.Stalls,
            { IsUnsupported: true } => Ending.Lacks,
            _ => Ending.Accepts,
        };
    }

    /// <summary>The ending of the whole step. One in which calls are refused still counts as accepted.</summary>
    public Ending Ending { get; }

    public bool Runs => Ending is Ending.Accepts or Ending.Lacks;

    /// <summary>The signature of either node's exit; null if both run.</summary>
    public string? Exit { get; }

    /// <summary>The reply to each call of the step. A step's only call has an empty name.</summary>
    public ImmutableSortedDictionary<string, string> Calls { get; }

    public bool AcceptsOneOfSeveral => Calls.Any(call => call is { Key: not "", Value: LifeOutcome.Accepted });

    /// <summary>The field of the outcome that shows this course.</summary>
    public string Field => Ending switch
    {
        Ending.Exits or Ending.Crashes => LifeOutcome.Status,
        Ending.PeerExits => LifeOutcome.Peer,
        _ when _outcome[LifeOutcome.Stuck].Count > 0 => LifeOutcome.Stuck,
        _ => RefusesWrites ? LifeOutcome.Writes : LifeOutcome.Answer,
    };

    private bool RefusesWrites => _outcome[LifeOutcome.Writes].Count > 0;

    [GeneratedRegex(
        "^((?<name>.*?): )??(?<reply>(Unknown|Internal|Unavailable|FailedPrecondition|InvalidArgument|AlreadyExists"
            + "|NotFound|Aborted|Cancell?ed|DeadlineExceeded|ResourceExhausted|OutOfRange|PermissionDenied|DataLoss"
            + @"|Unimplemented|Unauthenticated)\b.*|accepted|no answer)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Reply { get; }

    /// <summary>Whether a fact of the field <c>reply</c> is the result of a call, and not its content.</summary>
    public static bool IsCallResult(string fact) => Reply.IsMatch(fact);

    /// <summary>A node that halts resets its streams, which is not a refusal.</summary>
    public static bool IsUnanswered(string reply) =>
        reply == NoAnswer || reply.Contains("reset the stream", StringComparison.Ordinal);

    /// <summary>Lists the kinds of violation that only the base has, unless the candidate has one of its own.</summary>
    public static List<string> ListSpared(LifeOutcome old, LifeOutcome now) =>
        ListHarms(now).Except(ListHarms(old), StringComparer.Ordinal).Any()
            ? []
            : [.. ListHarms(old).Except(ListHarms(now), StringComparer.Ordinal)];

    public static IEnumerable<string> ListHarms(LifeOutcome outcome) =>
        outcome[LifeOutcome.Violations].Select(violation => LifeViolations.Split(violation).Kind);

    public bool IsSameAs(StepCourse other) => Ending == other.Ending && (!Runs
        || (RefusesWrites == other.RefusesWrites && Calls.Count == other.Calls.Count
            && Calls.Keys.All(name => EndCall(name) == other.EndCall(name))));

    /// <summary>
    /// Returns the endings that decide the direction of two different courses. Among several calls, one that is newly
    /// accepted outweighs one that is newly refused.
    /// </summary>
    public static (Ending Old, Ending Now) Contrast(StepCourse old, StepCourse now)
    {
        if (!now.Runs || old.Ending == Ending.Lacks)
        {
            var isRefused = old.Ending == Ending.Accepts && old.EndCall("") == Ending.Refuses;
            return (isRefused ? Ending.Refuses : old.Ending, now.Ending);
        }

        var refuses = now.Calls.Keys.Any(name => now.EndCall(name) == Ending.Refuses
            && !(old.Runs && old.EndCall(name) == Ending.Refuses));
        if (old.Ending == Ending.Stalls)
        {
            var serves = !now.RefusesWrites && now.Calls.Values.All(reply => reply == LifeOutcome.Accepted);
            return (Ending.Stalls, serves ? Ending.Accepts : Ending.Refuses);
        }

        var accepts = old.Runs && ((old.RefusesWrites && !now.RefusesWrites) || old.Calls.Keys.Any(name =>
            old.EndCall(name) == Ending.Refuses && now.EndCall(name) is Ending.Accepts or null));
        return accepts ? (Ending.Refuses, Ending.Accepts)
            : (old.Runs ? Ending.Accepts : old.Ending, refuses ? Ending.Refuses : Ending.Accepts);
    }

    /// <summary>Quotes the node's words.</summary>
    public override string ToString() => Ending switch
    {
        Ending.Crashes => $"crashes: {Exit}",
        Ending.PeerExits => $"the other node exits: {Exit}",
        Ending.Exits => LifeOutcome.Exits + Exit,
        Ending.Stalls => "stalls: "
            + string.Join("; ", _outcome[LifeOutcome.Stuck].DefaultIfEmpty("the call gets no answer")),
        _ => string.Join("; ", Calls.Select(call => call.Key is "" ? call.Value : $"{call.Key}: {call.Value}")
            .Concat(_outcome[LifeOutcome.Writes]).DefaultIfEmpty(LifeOutcome.Runs)),
    };

    /// <summary>Quotes the node's words. Of a window's many replies, it leaves out those of both builds.</summary>
    public string Describe(StepCourse beside) => Calls.Count <= MaxQuotedCalls || !Runs ? $"{this}"
        : !beside.Runs ? LifeOutcome.Runs
        : string.Join("; ", ListReplies().Except(beside.ListReplies(), StringComparer.Ordinal)
            .DefaultIfEmpty(LifeOutcome.Runs));

    private IEnumerable<string> ListReplies() => _outcome[LifeOutcome.Answer].Concat(_outcome[LifeOutcome.Writes]);

    private Ending? EndCall(string name) => Calls.GetValueOrDefault(name) switch
    {
        null => null,
        LifeOutcome.Accepted => Ending.Accepts,
        NoAnswer => Ending.Stalls,
        _ => Ending.Refuses,
    };
}
