using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>Draws each ratio with its interval and its budget, on a logarithmic axis.</summary>
internal static class CostPlot
{
    private const int Left = 170, Width = 360, Top = 40, RowHeight = 26;

    public static string Draw(CostReport report)
    {
        var reach = Math.Clamp(report.Ratios.Max(ratio => Math.Max(ratio.High, 1 / ratio.Low)), 1.25, 4);
        var bottom = Top + (report.Ratios.Length * RowHeight);
        var svg = new StringBuilder().AppendLine(CultureInfo.InvariantCulture, $"""
            <svg xmlns="http://www.w3.org/2000/svg" width="880" height="{bottom + 30}" font-family="sans-serif"
             font-size="12"><rect width="100%" height="100%" fill="white"/>
            <text x="10" y="22" font-weight="bold">Ratio of {report.Candidate} to {report.Baseline}, with 95% intervals.
            The shaded part is beyond the budget.</text>
            """);
        foreach (var tick in (double[])[1 / reach, 1, reach])
        {
            svg.AppendLine(CultureInfo.InvariantCulture, $"""
                <path d="M{X(tick)} {Top}V{bottom}" stroke="#bbb"/>
                <text x="{X(tick)}" y="{bottom + 16}" text-anchor="middle">{tick:0.00}</text>
                """);
        }

        foreach (var (row, ratio) in report.Ratios.Index())
        {
            var (y, edge) = (Top + (row * RowHeight) + (RowHeight / 2), ratio.HigherIsBetter ? 1 / reach : reach);
            svg.AppendLine(CultureInfo.InvariantCulture, $"""
                <text x="10" y="{y + 4}">{ratio.Name}</text>
                <path d="M{X(ratio.Limit ?? edge)} {y}H{X(edge)}" stroke="#f6d5d2" stroke-width="18"/>
                <path d="M{X(ratio.Low)} {y}H{X(ratio.High)}" stroke="black" stroke-width="2"/>
                <circle cx="{X(ratio.Ratio)}" cy="{y}" r="3.5"/>
                <text x="{Left + Width + 14}" y="{y + 4}">{ratio.FormatRatio()} {ratio.FormatStatus()}</text>
                """);
        }

        return svg.AppendLine("</svg>").ToString();

        int X(double ratio) => Left + (int)((1 + Math.Log(Math.Clamp(ratio, 1 / reach, reach), reach)) * Width / 2);
    }
}
