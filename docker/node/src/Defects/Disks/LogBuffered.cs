using System.Buffers;
using Elastickv.Node.Seams;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Defects.Disks;

internal sealed class LogBuffered() : Defect("log-buffered", "D-81")
{
    public override string Summary =>
        "The WAL is fsynced without flushing its in-memory buffer first, so a kill loses acknowledged entries.";

    public override Detector FoundBy => new("restart-after-entry", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Log = seams.Log with { Segment = file => new Buffered(file) } };

    private sealed class Buffered(ISegment file) : ISegment
    {
        private const int Size = 4096;

        private readonly ArrayBufferWriter<byte> _buffer = new();

        public SegmentName Name => file.Name;

        public long Length => file.Length + _buffer.WrittenCount;

        public void Write(ReadOnlySpan<byte> records)
        {
            if (_buffer.WrittenCount + records.Length > Size)
                Empty();
            _buffer.Write(records);
        }

        public void Sync() => file.Sync();

        public void Finish()
        {
            Empty();
            file.Finish();
        }

        public void Dispose()
        {
            Empty();
            file.Dispose();
        }

        private void Empty()
        {
            file.Write(_buffer.WrittenSpan);
            _buffer.Clear();
        }
    }
}
