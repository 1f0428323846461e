using System.Buffers.Binary;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Tests.Wal;

public sealed class SegmentBytesTests
{
    [TestCase(16, 20)]
    [TestCase(200_000, 20)]
    [TestCase(16, 500_000)]
    public void No_part_of_a_record_and_no_written_byte_is_left_out(int recordLength, int lastWritten)
    {
        var path = Path.GetTempFileName();
        try
        {
            using (var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write))
            {
                var frame = new byte[RecordFrame.Size];
                BinaryPrimitives.WriteInt64LittleEndian(frame, recordLength);
                RandomAccess.SetLength(file, 1 << 20);
                RandomAccess.Write(file, frame, 0);
                RandomAccess.Write(file, "x"u8, lastWritten);
            }

            var read = SegmentBytes.Read(path);

            Assert.That(read, Has.Length.AtLeast(Math.Max(RecordFrame.Size + recordLength, lastWritten + 1)));
            Assert.That(File.ReadAllBytes(path).AsSpan().StartsWith(read), Is.True);
        }
        finally
        {
            File.Delete(path);
        }
    }
}
