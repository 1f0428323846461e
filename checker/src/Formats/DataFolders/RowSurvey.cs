using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>What a file of rows says about the store itself. Clients' rows are not kept.</summary>
internal sealed class RowSurvey
{
    public RowSurvey(IEnumerable<StoredRow> rows)
    {
        StoredRow? before = null;
        foreach (var row in rows)
        {
            IsInOrder &= before is null || before.Key.Span.SequenceCompareTo(row.Key.Span) < 0;
            HasRewriteCursor |= row.IsRewriteCursor;
            before = row;
            var kind = row.Kind;
            if (kind == RowKind.Registry)
                Registry.Add(row);
            if (kind == RowKind.Meta && Meta.Take(row))
                HighestApplied = Math.Max(HighestApplied, Meta.AppliedIndex ?? 0);
        }
    }

    /// <summary>The last value of each field.</summary>
    public StoreMeta Meta { get; } = new();

    /// <summary>A table or log of Pebble may note many indexes. This is 0 if it notes none.</summary>
    public ulong HighestApplied { get; }

    public List<StoredRow> Registry { get; } = [];

    public bool IsInOrder { get; } = true;

    public bool HasRewriteCursor { get; }

    public IReadOnlyList<(long Offset, string Reason)> Damage { get; init; } = [];
}
