using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

internal static class FormatNames
{
    public static readonly IReadOnlyDictionary<string, HistoryFormat> Formats = new Dictionary<string, HistoryFormat>(StringComparer.Ordinal)
    {
        ["auto"] = HistoryFormat.Auto,
        ["jsonl"] = HistoryFormat.JsonLines,
        ["edn"] = HistoryFormat.Edn,
        ["jepsen-log"] = HistoryFormat.JepsenLog,
    };

    public static string NameOf(HistoryFormat format) => Formats.Single(entry => entry.Value == format).Key;
}
