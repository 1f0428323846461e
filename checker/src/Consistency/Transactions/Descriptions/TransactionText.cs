using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;

internal static class TransactionText
{
    /// <summary>The maximum number of trailing list elements displayed.</summary>
    private const int ShownElements = 6;

    private const int ShownSteps = 12;

    /// <summary>
    /// Formats the history index of a transaction's completion, or else of its invocation, such as <c>#12</c>.
    /// </summary>
    public static string Name(TransactionTable table, int transaction) => $"#{table.Rows[transaction].Index}";

    /// <summary>Formats a transaction, such as <c>#12: [append x 5] [r y [1 2]], by process 3 at n1</c>.</summary>
    public static string Line(TransactionTable table, int transaction)
    {
        ref readonly var row = ref table.Rows[transaction];
        var text = new StringBuilder();
        text.Append(Name(table, transaction)).Append(':');
        var steps = table.StepsOf(transaction);
        for (var i = 0; i < Math.Min(steps.Length, ShownSteps); i++)
            text.Append(' ').Append(StepOf(table, steps[i], row.Outcome == OperationType.Ok));
        if (steps.Length > ShownSteps)
            text.Append(" …");
        text.Append($", by process {row.Process}");
        text.Append(CallText.AtNode(table.NodeOf(transaction)));
        return text.Append(row.Outcome switch
        {
            OperationType.Ok => "",
            OperationType.Fail => ", failed",
            _ => ", outcome unknown",
        }).ToString();
    }

    /// <summary>Formats transactions as one indented line each.</summary>
    public static string Lines(TransactionTable table, params IEnumerable<int> transactions) =>
        string.Join('\n', transactions.Distinct().Select(transaction => $"  {Line(table, transaction)}"));

    /// <summary>Creates the diagram section for transactions that do not form a cycle.</summary>
    public static ImmutableArray<AnomalyPart> Parts(TransactionTable table, params IEnumerable<int> transactions) =>
        [new AnomalyPart("", [.. transactions.Distinct().Select(transaction => Line(table, transaction))], [])];

    public static string Key(TransactionTable table, int key) => table.Keys.NameOf(key);

    public static string KeyAt(TransactionTable table, int step) => Key(table, table.Steps[step].Key);

    public static string Value(TransactionTable table, long code) => CallText.OfValue(table.Codes.ValueOf(code));

    /// <summary>Formats the value that a step wrote, or read from a register.</summary>
    public static string ValueAt(TransactionTable table, int step) => Value(table, table.Steps[step].Value);

    /// <summary>Formats the list that a step read.</summary>
    public static string ListAt(TransactionTable table, int step) => List(table, ListRead.Unpack(table.Steps[step].Value));

    public static string List(TransactionTable table, ListRead read)
    {
        var elements = table.Lists.Elements(read);
        var first = Math.Max(0, elements.Length - ShownElements);
        var words = new List<string>();
        for (var i = first; i <= elements.Length; i++)
        {
            if ((i == first && first > 0) || table.Lists.HasGapAt(read, i))
                words.Add("…");
            if (i < elements.Length)
                words.Add(Value(table, elements[i]));
        }

        return $"[{string.Join(' ', words)}]";
    }

    private static string StepOf(TransactionTable table, in Step step, bool isOk)
    {
        var key = Key(table, step.Key);
        return (step.Kind, table.Model) switch
        {
            (StepKind.UnknownRead, _) => isOk ? $"[r {key} …]" : $"[r {key} ?]",
            (StepKind.Write, TransactionModel.ListAppend) => $"[append {key} {Value(table, step.Value)}]",
            (StepKind.Write, _) => $"[w {key} {Value(table, step.Value)}]",
            (_, TransactionModel.ListAppend) => $"[r {key} {List(table, ListRead.Unpack(step.Value))}]",
            _ => $"[r {key} {Value(table, step.Value)}]",
        };
    }
}
