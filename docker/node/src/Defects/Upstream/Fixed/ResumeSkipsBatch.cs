using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: a rewrite that resumes after a restart passes over a hundred rows.</summary>
internal sealed class ResumeSkipsBatch() : Plantable("resume-skips-batch")
{
    private const int Skipped = 100;

    private bool _hasBegun;

    public override NodeSeams Plant(NodeSeams seams) => seams with { RewriteFrom = ReadCursor };

    private RewriteCursor ReadCursor(IRowReader rows, uint key)
    {
        var cursor = RewriteCursor.Read(rows, key);
        var resumes = !_hasBegun && cursor is { IsFinished: false, LastRowKey.IsEmpty: false };
        _hasBegun = true;
        if (!resumes)
            return cursor;
        var skipper = new Skipper();
        rows.Scan(cursor.LastRowKey.Span, [], ref skipper);
        return cursor with { LastRowKey = skipper.Last ?? cursor.LastRowKey };
    }

    private struct Skipper : IRowVisitor
    {
        private int _count;

        public byte[]? Last { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            Last = key.ToArray();
            return ++_count <= Skipped;
        }
    }
}
