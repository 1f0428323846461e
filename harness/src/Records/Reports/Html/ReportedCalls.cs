using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// The operations shown in a report, in invocation order: the first <see cref="MaxCalls"/>, plus any later ones that
/// findings cite. Empty for a malformed history.
/// </summary>
internal sealed class ReportedCalls
{
    /// <summary>The maximum number of operations that a browser displays smoothly.</summary>
    public const int MaxCalls = 1_000_000;

    private readonly Dictionary<long, int> _named;
    private readonly List<int> _shown;
    private readonly CallTable _table;

    private ReportedCalls(CallTable table, IEnumerable<long> named, int most)
    {
        _table = table;
        _named = named.Distinct().ToDictionary(index => index, _ => -1);
        _shown = new List<int>(Math.Min(table.Count, most));
        for (var row = 0; row < table.Count; row++)
        {
            var call = table[row];
            var isNamed = IsNamed(call);
            if (row >= most && !isNamed)
                continue;
            if (isNamed)
            {
                Found(call.InvokeIndex);
                Found(call.CompleteIndex);
            }

            _shown.Add(row);
        }
    }

    public int Count => _shown.Count;

    public int Omitted => _table.Count - _shown.Count;

    public IEnumerable<Call> All => _shown.Select(row => _table[row]);

    public Call this[int place] => _table[_shown[place]];

    /// <param name="named">Indices in the history that findings name.</param>
    /// <param name="most">How many operations are shown, besides those that are named.</param>
    public static ReportedCalls Of(History history, IEnumerable<long> named, int most = MaxCalls)
    {
        try
        {
            return new ReportedCalls(CallTable.Pair(history), named, most);
        }
        catch (MalformedHistoryException)
        {
            return new ReportedCalls(new CallTable(), [], most);
        }
    }

    /// <summary>
    /// Maps a history index cited by a finding to its position in the report. Returns null if it is not found.
    /// </summary>
    public int? PlaceOf(long index) => _named.TryGetValue(index, out var place) && place >= 0 ? place : null;

    /// <summary>Checks whether a finding cites an operation.</summary>
    public bool IsNamed(in Call call) => _named.ContainsKey(call.InvokeIndex) || _named.ContainsKey(call.CompleteIndex);

    private void Found(long index)
    {
        if (_named.ContainsKey(index))
            _named[index] = _shown.Count;
    }
}
