using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>Formats calls and values for an explanation, abbreviating long values to letters.</summary>
internal sealed class CallNames(Partition partition)
{
    private const int MaxPlainCharacters = 16;
    private const int Letters = 26;

    private readonly Dictionary<OperationValue, string> _letters = [];

    /// <summary>The abbreviations assigned so far, with the values that they stand for.</summary>
    public IEnumerable<(string Letter, string Text)> Legend => _letters.Select(entry => (entry.Value, CallText.OfValue(entry.Key)));

    /// <summary>Formats a call, for example <c>#12 (read 5)</c>.</summary>
    public string Of(int call) => $"{Index(call)} ({Action(call)})";

    /// <summary>Formats the index of a call's completion, or else of its invocation, such as <c>#12</c>.</summary>
    public string Index(int call) => string.Create(CultureInfo.InvariantCulture, $"#{partition.Full(call).Index}");

    /// <summary>Formats a call's function and value, such as <c>read 5</c>.</summary>
    public string Action(int call)
    {
        var full = partition.Full(call);
        return full.Value.IsNil && !full.IsRead ? full.Function : $"{full.Function} {Of(full.Value)}";
    }

    /// <summary>Formats a model state, using its letter abbreviation if it has one.</summary>
    public string OfState(string state) =>
        _letters.FirstOrDefault(entry => entry.Key.Text == state || CallText.InFull(entry.Key) == state).Value
            ?? (state.Length == 0 ? "empty" : CallText.Shorten(state));

    public string Of(OperationValue value)
    {
        var text = CallText.InFull(value);
        if (text.Length <= MaxPlainCharacters || value.Count >= 0)
            return CallText.Shorten(text);
        if (!_letters.TryGetValue(value, out var letter))
            _letters.Add(value, letter = _letters.Count < Letters ? ((char)('A' + _letters.Count)).ToString() : string.Create(CultureInfo.InvariantCulture, $"V{_letters.Count}"));
        return letter;
    }
}
