using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Explanations;

/// <summary>
/// Draws calls as an SVG timeline, with one lane per process and evenly spaced events. The violating call is red,
/// numbers show a candidate order, and arrows show real-time precedence.
/// </summary>
internal sealed class Timeline
{
    private const double LaneHeight = 62;
    private const double BoxHeight = 30;
    private const double Top = 56;
    private const double Left = 130;
    private const double Margin = 20;
    private const double LineHeight = 18;
    private const double PlaceRadius = 8;

    private readonly IReadOnlyList<TimelineCall> _calls;
    private readonly List<int> _events;
    private readonly List<int> _processes;
    private readonly double _column;
    private readonly Svg _svg = new();

    /// <param name="calls">At least one.</param>
    public Timeline(IReadOnlyList<TimelineCall> calls)
    {
        _calls = calls;
        _events = [.. calls.SelectMany(shown => new[] { shown.Call.Start, shown.Call.End }).Distinct().Order()];
        _processes = [.. calls.Select(shown => shown.Call.Process).Distinct()];
        _column = 24 + (Svg.CharacterWidth * calls.Max(shown => shown.Label.Length));
    }

    private double Bottom => Top + (_processes.Count * LaneHeight);

    /// <param name="hint">A subtitle on how to read the picture.</param>
    /// <param name="reasons">The proof steps, which refer to calls by list index.</param>
    /// <param name="legend">Extra lines below the proof.</param>
    public string Draw(string title, string hint, IReadOnlyList<Reason> reasons, params IEnumerable<string> legend)
    {
        _svg.Text(Margin, 24, title, "title");
        _svg.Text(Margin, 42, hint, "faint");
        for (var lane = 0; lane < _processes.Count; lane++)
            DrawLane(lane);
        foreach (var shown in _calls)
            DrawCall(shown);
        foreach (var shown in _calls.Where(shown => shown.Place > 0))
            DrawPlace(shown);
        var lines = DrawReasons(reasons, legend);
        var right = Left + (_column * (_events.Count - 1));
        var width = Math.Max(right, lines.Append(hint).Append(title).Max(line => line.Length) * Svg.CharacterWidth) + (2 * Margin);
        return _svg.ToDocument(width, Bottom + (lines.Count * LineHeight) + Margin);
    }

    private void DrawLane(int lane)
    {
        var y = Top + (lane * LaneHeight) + (LaneHeight / 2);
        _svg.Text(Margin, y + 4, string.Create(CultureInfo.InvariantCulture, $"process {_processes[lane]}"));
        _svg.Line(Left - 10, y, Left + (_column * (_events.Count - 1)) + 10, y, "lane");
    }

    private void DrawCall(TimelineCall shown)
    {
        var (left, right) = Span(shown);
        var style = shown.IsGuilty ? "call guilty" : shown.Call.IsOk ? "call" : "call open";
        _svg.Box(left, Y(shown) - (BoxHeight / 2), right - left, BoxHeight, style, CallText.Of(shown.Call));
        _svg.Text(left + 12, Y(shown) + 4, shown.Label);
    }

    private void DrawPlace(TimelineCall shown)
    {
        var (x, y) = (Span(shown).Left, Y(shown) - (BoxHeight / 2));
        _svg.Circle(x, y, PlaceRadius, "place");
        _svg.Text(x, y + 4, string.Create(CultureInfo.InvariantCulture, $"{shown.Place}"), "placeText");
    }

    private List<string> DrawReasons(IReadOnlyList<Reason> reasons, IEnumerable<string> legend)
    {
        var lines = new List<string>();
        foreach (var reason in reasons)
        {
            var letter = (char)('a' + lines.Count);
            lines.Add($"{letter}) {reason.Text}");
            if (reason.From >= 0 && reason.To >= 0)
                DrawArrow(_calls[reason.From], _calls[reason.To], letter);
        }

        lines.AddRange(legend);
        for (var i = 0; i < lines.Count; i++)
            _svg.Text(Margin, Bottom + ((i + 1) * LineHeight), lines[i]);
        return lines;
    }

    private void DrawArrow(TimelineCall from, TimelineCall to, char letter)
    {
        var (x1, y1) = (Span(from).Right, Y(from) + (BoxHeight / 2) - 4);
        var (x2, y2) = (Span(to).Left, Y(to) + (BoxHeight / 2) - 4);
        _svg.Curve(x1, y1, x2, y2, "before");
        _svg.Text(((x1 + x2) / 2) - 4, ((y1 + y2) / 2) + 16, letter.ToString(), "beforeText");
    }

    /// <summary>Returns the horizontal extent of a call's box, which is always wide enough for its label.</summary>
    private (double Left, double Right) Span(TimelineCall shown) => (X(shown.Call.Start), Math.Max(X(shown.Call.Start) + _column, X(shown.Call.End)) - 8);

    private double X(int position) => Left + (_column * _events.BinarySearch(position));

    private double Y(TimelineCall shown) => Top + (_processes.IndexOf(shown.Call.Process) * LaneHeight) + (LaneHeight / 2);
}
