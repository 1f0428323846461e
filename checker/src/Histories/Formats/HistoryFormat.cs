namespace Elastickv.Jepsen.Checker.Histories.Formats;

public enum HistoryFormat
{
    /// <summary>Detect the format from the first bytes.</summary>
    Auto,

    /// <summary>The suite's native format: one JSON object per line.</summary>
    JsonLines,

    /// <summary>EDN maps, as used by Jepsen, Knossos and Elle.</summary>
    Edn,

    /// <summary>The lines that Jepsen logs while it runs.</summary>
    JepsenLog,
}
