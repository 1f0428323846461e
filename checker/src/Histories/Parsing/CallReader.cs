using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Histories.Parsing;

/// <summary>Streams a recorded history of any supported format into an event sink.</summary>
internal static class CallReader
{
    private const int EventsBetweenReports = 1 << 12;

    /// <summary>Consumes the whole input, parsing in parallel where the format allows.</summary>
    /// <param name="progressed">Receives the event count periodically and at the end. May throw to abort.</param>
    /// <param name="needsValues">Whether the model looks at values.</param>
    /// <exception cref="MalformedInputException">A line is wrong, or the values seem to be in an ignored field.</exception>
    public static void ReadInto(ICallEvents history, HistoryInput input, Action<long> progressed, bool needsValues = true)
    {
        if (input.IsPlain)
            new BatchIntake(input, () => new CallBatch(history, input.Fields) { Order = input.Order })
                .Read(() => progressed(history.EventCount));
        else
            ReadOperations(history, input, progressed);
        progressed(history.EventCount);
        if (needsValues && input.IgnoredFields is [var first, ..] ignored && !history.HasValues)
        {
            var reason =
                $"no operation has a \"value\", and these fields were ignored: {string.Join(", ", ignored)}. Name the "
                    + $"field that holds the value, as in --rename-field {first}=value";
            throw new MalformedInputException(input.Source, 0, reason);
        }
    }

    private static void ReadOperations(ICallEvents history, HistoryInput input, Action<long> progressed)
    {
        foreach (var operation in input.ReadAll())
        {
            history.Add(operation);
            if (history.EventCount % EventsBetweenReports == 0)
                progressed(history.EventCount);
        }
    }
}
