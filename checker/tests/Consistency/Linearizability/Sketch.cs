using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>
/// Histories in one line, as <c>write 1; y: write 2 ?; read 1 @5-30</c>: the key if it is not x, function, value, a question mark for an unknown outcome, and the time.
/// Call number n goes to node n, and runs from 10 n to 10 n + 1 if nothing else is said.
/// </summary>
internal static class Sketch
{
    public static Partition Of(string calls) => Partitions.Single(Build(calls));

    public static CallTable Table(string calls) => CallTable.Pair(Build(calls).ToHistory());

    public static Call One(string call) => Table(call)[0];

    public static string Times(int count, string calls) => Times(count, _ => calls);

    public static string Times(int count, Func<int, string> calls) => string.Join("; ", Enumerable.Range(0, count).Select(calls));

    private static HistoryBuilder Build(string calls)
    {
        var history = new HistoryBuilder();
        foreach (var (number, call) in calls.Split("; ", StringSplitOptions.RemoveEmptyEntries).Index())
        {
            var keyed = call.Split(": ");
            var timed = keyed[^1].Split(" @");
            var words = timed[0].TrimEnd('?', ' ').Split(' ', 2);
            var value = words.Length == 1 ? OperationValue.Nil : OperationValue.Parse(words[1]);
            int[] time = timed.Length == 1 ? [10 * number, (10 * number) + 1] : [.. timed[1].Split('-').Select(moment => int.Parse(moment, CultureInfo.InvariantCulture))];
            var outcome = timed[0].EndsWith('?') ? OperationType.Info : OperationType.Ok;
            history.Add(words[0], keyed.Length == 1 ? "x" : keyed[0], value, value, time[0], time[1], outcome, $"n{number}");
        }

        return history;
    }
}
