using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>
/// One key of a key-value store with <c>get</c>, <c>put v</c> and <c>append v</c>, as in the MIT labs: appending joins texts, and a missing
/// key reads as the empty text.
/// </summary>
internal sealed class KeyValueModel : IModel<string>, ILookahead<string>
{
    public string Name => "kv";

    public string Initial => "";

    public bool Step(string state, in Call call, out string next)
    {
        next = state;
        switch (call.Function)
        {
            case FunctionName.Get or FunctionName.Read:
                return string.Equals(state, TextOf(call.Value), StringComparison.Ordinal);
            case FunctionName.Put or FunctionName.Write:
                next = TextOf(call.Value);
                return true;
            case FunctionName.Append:
                next = state + TextOf(call.Value);
                return true;
            default:
                throw new ArgumentException($"a key does not support {call.Function}", nameof(call));
        }
    }

    public bool IsReadOnly(in Call call) => IsGet(call);

    public bool IsObservation(in Call call) => IsReadOnly(call);

    public bool Accepts(in Call call) => Supports(call);

    public long BytesOf(string state) => 32 + (2L * state.Length);

    /// <summary>Checks whether the state is a prefix of the observed text, since appends only extend it.</summary>
    bool ILookahead<string>.LeadsTo(string state, in Call observation) => TextOf(observation.Value).StartsWith(state, StringComparison.Ordinal);

    bool ILookahead<string>.Resets(in Call call, in Call observation) =>
        call.Function is FunctionName.Put or FunctionName.Write && TextOf(observation.Value).StartsWith(TextOf(call.Value), StringComparison.Ordinal);

    internal static bool IsGet(in Call call) => call.Function is FunctionName.Get or FunctionName.Read;

    internal static bool IsAppend(in Call call) => call.Function is FunctionName.Append;

    internal static bool Supports(in Call call) =>
        call.Value.Count < 0 && call.Function is FunctionName.Get or FunctionName.Read or FunctionName.Put or FunctionName.Write or FunctionName.Append;

    internal static string TextOf(OperationValue value) => value.IsNil ? "" : value.ToString();
}
