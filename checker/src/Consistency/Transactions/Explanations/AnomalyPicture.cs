using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

/// <summary>
/// Draws anomalies as SVG: a column of transactions joined by annotated dependency arrows, with a loop back to the
/// first.
/// </summary>
internal sealed class AnomalyPicture
{
    private const double Margin = 20;
    private const double Left = 70;
    private const double LineHeight = 17;
    private const double Padding = 8;
    private const int MostCharacters = 120;

    private readonly Svg _svg = new();
    private double _y = Margin;
    private double _right;

    public static string Draw(IEnumerable<Anomaly> anomalies)
    {
        var picture = new AnomalyPicture();
        foreach (var anomaly in anomalies)
            picture.Add(anomaly);
        return picture._svg.ToDocument(picture._right + Margin, picture._y + Margin);
    }

    private void Add(Anomaly anomaly)
    {
        Write(Margin, anomaly.Name, "title");
        Write(Margin, anomaly.Summary, "faint");
        foreach (var part in anomaly.Parts)
            Add(part);
        _y += 2 * LineHeight;
    }

    private void Add(AnomalyPart part)
    {
        if (part.Heading.Length > 0)
            Write(Margin, part.Heading, "");
        _y += Padding;
        var middles = new List<double>();
        for (var i = 0; i < part.Transactions.Length; i++)
        {
            middles.Add(Box(part.Transactions[i]));
            if (i < part.Reasons.Length - 1)
                ArrowDown(part.Reasons[i]);
            else
                _y += Padding;
        }

        if (part.Reasons.Length == 0)
            return;
        _svg.Loop(Left, middles[^1], Left, middles[0], 0, "before");
        Write(Left + (2 * Padding), part.Reasons[^1], "");
        _y += Padding;
    }

    /// <summary>Draws a box around wrapped text, and returns the y coordinate of its centre.</summary>
    private double Box(string text)
    {
        var lines = Wrap(text);
        var height = (lines.Count * LineHeight) + Padding;
        _svg.Box(Left, _y, (lines.Max(line => line.Length) * Svg.CharacterWidth) + (2 * Padding), height, "call", text);
        var middle = _y + (height / 2);
        _y += Padding / 2;
        Write(Left + Padding, lines, "");
        _y += Padding / 2;
        return middle;
    }

    private void ArrowDown(string reason)
    {
        var top = _y;
        _y += Padding / 2;
        Write(Left + (4 * Padding), reason, "");
        _y += Padding;
        _svg.Curve(Left + (2 * Padding), top, Left + (2 * Padding), _y, "before");
    }

    private void Write(double x, string text, string style) => Write(x, Wrap(text), style);

    private void Write(double x, List<string> lines, string style)
    {
        foreach (var line in lines)
        {
            _y += LineHeight;
            _svg.Text(x, _y - 4, line, style);
            _right = Math.Max(_right, x + (line.Length * Svg.CharacterWidth) + Padding);
        }
    }

    private static List<string> Wrap(string text)
    {
        var lines = new List<string> { "" };
        foreach (var word in text.Split(' '))
        {
            if (lines[^1].Length > 0 && lines[^1].Length + word.Length >= MostCharacters)
                lines.Add("");
            lines[^1] += lines[^1].Length == 0 ? word : $" {word}";
        }

        return lines;
    }
}
