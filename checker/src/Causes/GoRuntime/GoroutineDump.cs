using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes.GoRuntime;

/// <summary>The goroutine stacks that a Go program prints on SIGQUIT.</summary>
/// <param name="Goroutines">The stacks, each titled with its goroutine's state.</param>
internal sealed partial record GoroutineDump(string Node, List<GoStack> Goroutines)
{
    private const string Head = "SIGQUIT: quit";
    private const int MaxGroups = 10;
    private const int MaxGoroutines = 50_000;

    public static IEnumerable<GoroutineDump> Parse(string node, IEnumerable<LogLine> log)
    {
        GoroutineDump? dump = null;
        foreach (var (_, _, line) in log)
        {
            // A time stamp is from the next start of the node.
            if (line == Head || (dump is { Goroutines.Count: > 0 } && ErrorSignature.HasTimeStamp(line)))
            {
                if (dump is not null)
                    yield return dump;
                dump = line == Head ? new GoroutineDump(node, []) : null;
            }
            else if (dump is { Goroutines.Count: < MaxGoroutines })
            {
                if (Heading().Match(line) is { Success: true } heading)
                    dump.Goroutines.Add(new GoStack(heading.Groups["state"].Value));
                else
                    dump.Goroutines.LastOrDefault()?.Read(line);
            }
        }

        if (dump is not null)
            yield return dump;
    }

    /// <summary>
    /// Groups goroutines with equal stacks. Those blocked on a lock or channel send come first, because waits in
    /// selects and receives are normal in an idle server. Ties favour stacks in the node's own code, then larger
    /// groups.
    /// </summary>
    public static ImmutableArray<CallStack> Group(IEnumerable<GoroutineDump> dumps)
    {
        var groups = (
            from dump in dumps
            from stack in dump.Goroutines
            where stack.Site is not null
            group (dump.Node, Stack: stack) by (stack.Title, string.Join('\n', stack.Frames)) into same
            let first = same.First().Stack
            let count = same.Count()
            let nodes = string.Join(", ", same.Select(one => one.Node).Distinct(StringComparer.Ordinal))
            orderby IsContended(first) descending, first.Site!.IsOwn descending, count descending
            select new CallStack(
                $"{count} goroutine{(count == 1 ? "" : "s")} on {nodes} [{first.Title}]",
                [.. first.Frames.Select(frame => frame.ToString())])).ToList();
        return groups.Count <= MaxGroups
            ? [.. groups]
            : [.. groups.Take(MaxGroups), new CallStack($"{groups.Count - MaxGroups} more stacks", ["see node.log"])];
    }

    private static bool IsContended(GoStack stack) =>
        stack.Title.StartsWith("chan send", StringComparison.Ordinal)
        || stack.Frames[0].Function.Contains("Mutex).", StringComparison.Ordinal);

    [GeneratedRegex(
        @"^goroutine \d+ [^\[]*\[(?<state>[^,\]]{1,60}).*:$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Heading();
}
