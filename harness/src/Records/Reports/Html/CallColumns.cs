using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// The HTML report's operations in columnar form, one <see cref="PackedColumn"/> per field, for <c>calls.js</c> to
/// read. Times are in microseconds.
/// </summary>
internal sealed class CallColumns
{
    private const int MostNames = 1_000_000;
    private const int MostErrors = 10_000;
    private const int LongestText = 200;

    /// <summary>The most characters of a value that a finding cites.</summary>
    private const int LongestProof = 20_000;

    private readonly uint[] _invokedAfter, _lasted, _process, _key, _function, _outcome, _node, _value, _error, _invocation, _completion;

    public CallColumns(ReportedCalls calls, History history)
    {
        var count = calls.Count;
        (_invokedAfter, _lasted, _process, _key, _function) = (new uint[count], new uint[count], new uint[count], new uint[count], new uint[count]);
        (_outcome, _node, _value, _error, _invocation, _completion) = (new uint[count], new uint[count], new uint[count], new uint[count], new uint[count], new uint[count]);
        var (place, time, index) = (0, 0L, 0L);
        foreach (var call in calls.All)
        {
            var (invoked, completed) = (call.InvokeTime / 1000, call.CompleteTime / 1000);
            _invokedAfter[place] = ClampToUInt32(invoked - time);
            _lasted[place] = call.CompleteIndex < 0 ? 0 : ClampToUInt32(completed - invoked + 1);
            _process[place] = (uint)call.Process;
            _key[place] = Keys.NumberOf(call.Key);
            _function[place] = Functions.NumberOf(call.Function);
            _outcome[place] = (uint)call.Outcome;
            _node[place] = Nodes.NumberOf(call.Node);
            _value[place] = Values.NumberOf(Format(call.Value), calls.IsNamed(call) ? LongestProof : null);
            _error[place] = Errors.NumberOf(ErrorOf(history, call));
            _invocation[place] = ClampToUInt32(call.InvokeIndex - index);
            _completion[place] = call.CompleteIndex < 0 ? 0 : ClampToUInt32(call.CompleteIndex - call.InvokeIndex);
            (place, time, index) = (place + 1, time + _invokedAfter[place], index + _invocation[place]);
        }
    }

    public TextTable Keys { get; } = new(MostNames, LongestText);

    public TextTable Functions { get; } = new(255, LongestText);

    public TextTable Nodes { get; } = new(255, LongestText);

    public TextTable Errors { get; } = new(MostErrors, LongestText);

    public TextTable Values { get; } = new(MostNames, LongestText);

    public void Write(Stream stream)
    {
        foreach (var column in (ReadOnlySpan<uint[]>)[_invokedAfter, _lasted, _process, _key, _function, _outcome, _node, _value, _error, _invocation, _completion])
            PackedColumn.Write(stream, column);
    }

    /// <summary>A list's strings get quotes where they need them, so that an empty argument stays visible.</summary>
    private static string? Format(OperationValue value) =>
        value.IsNil ? null : value.Count > 0 && value.Numbers.IsEmpty ? CallText.InFull(value) : value.ToString();

    private static uint ClampToUInt32(long number) => (uint)Math.Clamp(number, 0, uint.MaxValue);

    private static string? ErrorOf(History history, in Call call) =>
        call.Outcome != OperationType.Ok && call.CompleteIndex >= 0 && call.CompleteIndex < history.Count ? history[(int)call.CompleteIndex].Error : null;
}
