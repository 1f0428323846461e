using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Replies;

/// <summary>
/// Finds replies that belong to another request. Such a reply is of a kind that its command never has, or it holds a
/// value of another key while a request for that key was in flight.
/// </summary>
internal sealed class ForeignReplyChecker : IChecker
{
    internal const string Kind = "foreign-reply";

    /// <summary>
    /// The maximum number of suspicious replies examined per category, since each can cost a pass over the history.
    /// </summary>
    private const int MaxSuspects = 20;

    public string Name => "replies";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var owners = run.Canaries
            .Select(canary => (Text: Encoding.Latin1.GetString(canary.Value.Span), Key: RootOf(canary.Key)))
            .DistinctBy(canary => canary.Text, StringComparer.Ordinal)
            .ToDictionary(canary => canary.Text, canary => canary.Key, StringComparer.Ordinal);
        var exchanges = Pair(run.History);
        var ofWrongKind = exchanges.Select(exchange => exchange.Completion)
            .Where(reply => reply.Failure == Failure.ForeignReply)
            .Take(MaxSuspects)
            .Select(reply => Describe(reply, reply.Error!.Split(": ", 2)[^1], [reply.Index]));
        var ofOtherKey = exchanges.SelectMany(exchange => FindForeignKeys(exchange, owners).Take(1)
                .Select(key => (Exchange: exchange, Key: key)))
            .Take(MaxSuspects)
            .Select(suspect => Attribute(suspect.Exchange, suspect.Key, exchanges))
            .OfType<Finding>();
        ImmutableArray<Finding> findings = [.. ofOtherKey, .. ofWrongKind];
        return new CheckResult(
            Name,
            findings.IsEmpty ? Verdict.Valid : Verdict.Invalid,
            findings,
            ImmutableSortedDictionary<string, long>.Empty.Add("replies", exchanges.Count));
    }

    private static List<Exchange> Pair(History history)
    {
        var (open, exchanges) = (new Dictionary<int, Operation>(), new List<Exchange>());
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke)
                open[operation.Process] = operation;
            else if (open.Remove(operation.Process, out var invocation))
                exchanges.Add(new Exchange(invocation, operation));
        }

        return exchanges;
    }

    /// <summary>Returns the keys whose values appear in the reply although the request did not access them.</summary>
    private static IEnumerable<string> FindForeignKeys(Exchange exchange, Dictionary<string, string> owners)
    {
        if (exchange.Completion.Type != OperationType.Ok)
            return [];
        var keys = exchange.Keys.ToList();
        return Texts(exchange.Completion.Value)
            .Where(text => owners.TryGetValue(text, out var key) && !keys.Contains(key))
            .Where(text => !Texts(exchange.Invocation.Value).Contains(text, StringComparer.Ordinal))
            .Select(text => owners[text]);
    }

    /// <summary>
    /// Returns a finding if a request for the other key was in flight. Otherwise returns null, since the value may
    /// simply be stored under the wrong key.
    /// </summary>
    private static Finding? Attribute(Exchange suspect, string key, List<Exchange> exchanges)
    {
        var other = exchanges.FindLast(one =>
            one.Invocation.Index < suspect.Completion.Index
            && (one.Completion.Type != OperationType.Ok || one.Completion.Index > suspect.Invocation.Index)
            && one.Keys.Contains(key, StringComparer.Ordinal));
        return other is null ? null : Describe(
            suspect.Completion,
            $"it holds a value of the key {key}, for which #{other.Invocation.Index} was in flight",
            [other.Invocation.Index, suspect.Completion.Index]);
    }

    private static Finding Describe(Operation reply, string reason, ImmutableArray<long> operations) =>
        new(Kind, $"#{reply.Index}{CallText.AtNode(reply.Node)} got the reply to another request: {reason}.")
        {
            Key = reply.Key,
            Node = reply.Node,
            Operations = operations,
        };

    /// <summary>The texts in a value, including the strings of JSON texts.</summary>
    private static IEnumerable<string> Texts(OperationValue value) =>
        value.Text is { } text ? text.Split('"') : (value.Items ?? []).SelectMany(Texts);

    /// <summary>Strips a key's dotted suffix, which names a part such as a field.</summary>
    private static string RootOf(string key) => key.Split('.')[0];

    private sealed record Exchange(Operation Invocation, Operation Completion)
    {
        /// <summary>The operation's key, or the keys of its steps if it is a transaction.</summary>
        public IEnumerable<string> Keys => Invocation.Key is { } key
            ? [RootOf(key)]
            : (Invocation.Value.Items ?? []).Where(step => step.Count > 1).Select(step => RootOf($"{step[1]}"));
    }
}
