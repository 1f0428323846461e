using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>A sorted set as a map from members to scores, for the calls of <see cref="SortedSetCalls"/>.</summary>
internal sealed class WholeSetModel : IModel<RegisterMap>, IHasParts<RegisterMap>, IDescribesMismatch<RegisterMap>
{
    public string Name => "sorted-set";

    public RegisterMap Initial => RegisterMap.Empty;

    public bool Step(RegisterMap state, in Call call, out RegisterMap next)
    {
        next = SortedSetCalls.IsRead(call) ? state : state.With(call.Value[0], ScoreAfter(state, call));
        return !call.IsOk || ListWrongMembers(state, call).Count == 0;
    }

    public bool IsReadOnly(in Call call) => SortedSetCalls.IsRead(call);

    public bool IsObservation(in Call call) => SortedSetCalls.IsRead(call)
        || (call.Function, call.Value.Count) is (FunctionName.Incr, 3) or (FunctionName.Remove, 2);

    public bool Accepts(in Call call) => true;

    public bool MayNeed(RegisterMap state, in Call call, in Call write) =>
        call.Function is FunctionName.Incr && !IsObservation(call)
            ? call.Value[0] == write.Value[0]
            : ListWrongMembers(state, call).Contains(write.Value[0]);

    /// <summary>Describes only a range read that lacks members, since that is a kind of finding.</summary>
    public Mismatch? Describe(RegisterMap state, in Call call)
    {
        if (call.Function is not SortedSetCalls.Range)
            return null;
        var (shown, wrong) = (SortedSetCalls.Open(call).Shown, ListWrongMembers(state, call));
        if (wrong.Count == 0 || shown.Exists(one => wrong.Contains(OperationValue.Of(one.Member))))
            return null;
        var first = wrong.Select(member => member.Text).Min(StringComparer.Ordinal);
        var message = $"omits {first}, whose score is in the range {call.Value[0]}.";
        return new Mismatch("a range read omits a member", message, 0, Expected: null);
    }

    private static OperationValue ScoreAfter(RegisterMap state, in Call write) => write.Function switch
    {
        FunctionName.Incr when state.Get(write.Value[0], OperationValue.Nil) is { IsNil: false } score =>
            ScoreRange.ToValue(ScoreRange.ParseScore(score) + ScoreRange.ParseScore(write.Value[1])),
        FunctionName.Remove => OperationValue.Nil,
        _ => write.Value[1],
    };

    /// <summary>Lists the members whose scores contradict a call's result.</summary>
    private List<OperationValue> ListWrongMembers(RegisterMap state, in Call call)
    {
        if (SortedSetCalls.IsRead(call))
        {
            var (range, shown) = SortedSetCalls.Open(call);
            var scores = state.Entries.Where(one => range.Contains(one.Value))
                .Select(one => (Member: one.Key.Text!, one.Value)).ToHashSet();
            scores.SymmetricExceptWith(shown);
            return [.. scores.Select(one => OperationValue.Of(one.Member))];
        }

        var isRight = !IsObservation(call) || (call.Function is FunctionName.Incr
            ? ScoreAfter(state, call) == call.Value[2]
            : state.Get(call.Value[0], OperationValue.Nil).IsNil == (call.Value[1] == 0));
        return isRight ? [] : [call.Value[0]];
    }
}
