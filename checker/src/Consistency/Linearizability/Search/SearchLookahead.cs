using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Prunes search configurations by lookahead: a branch is dead if its state cannot lead to an upcoming observation and
/// no call before that observation can reset the state.
/// </summary>
internal sealed class SearchLookahead<TState>(ILookahead<TState> model, Alphabet alphabet, Func<Call, bool> isObservation, EventList events, OptionalCalls optional)
{
    /// <summary>The number of upcoming observations to examine.</summary>
    private const int Depth = 4;
    private const int MaxEvents = 256;

    /// <summary>The entry count at which a memoization table is cleared.</summary>
    private const int MaxRemembered = 1 << 20;

    private readonly bool[] _isObservation = [.. alphabet.Examples.Select(isObservation)];
    private readonly Dictionary<long, bool> _leads = [];
    private readonly Dictionary<long, bool> _resets = [];

    /// <param name="number">The state's index in the state table.</param>
    public bool CanPrune(int number, TState state)
    {
        var (seen, looked) = (0, 0);
        for (var entry = events.First; seen < Depth && looked < MaxEvents && !events.IsHead(entry); entry = events.Next(entry), looked++)
        {
            if (!events.IsEnd(entry) || !_isObservation[alphabet.KindOf(events.CallOfEnd(entry))])
                continue;
            seen++;
            var kind = alphabet.KindOf(events.CallOfEnd(entry));
            if (!LeadsTo(number, state, kind) && !CanBeReset(kind, entry))
                return true;
        }

        return false;
    }

    private bool CanBeReset(int observation, int end)
    {
        for (var entry = events.First; entry != end; entry = events.Next(entry))
        {
            if (events.IsBeginning(entry) && Resets(alphabet.KindOf(entry), observation))
                return true;
        }

        for (var place = 0; place < optional.KindCount; place++)
        {
            if (optional.NextAt(place) >= 0 && Resets(optional.KindAt(place), observation))
                return true;
        }

        return false;
    }

    private bool LeadsTo(int number, TState state, int kind) =>
        Remember(_leads, number, kind, () => model.LeadsTo(state, alphabet.Example(kind)));

    private bool Resets(int kind, int observation) =>
        Remember(_resets, kind, observation, () => model.Resets(alphabet.Example(kind), alphabet.Example(observation)));

    private static bool Remember(Dictionary<long, bool> answers, int one, int other, Func<bool> ask)
    {
        var question = ((long)one << 32) | (uint)other;
        if (answers.TryGetValue(question, out var answer))
            return answer;
        if (answers.Count == MaxRemembered)
            answers.Clear();
        return answers[question] = ask();
    }
}
