using System.Security.Cryptography;
using Elastickv.Node.Codecs;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Node.Snapshots;

/// <summary>A buffered file writer that keeps a running CRC-32C.</summary>
internal sealed class ChecksummedWriter(SafeFileHandle file)
{
    private readonly byte[] _block = new byte[128 * 1024];
    private int _used;
    private long _offset;

    public uint Checksum { get; private set; }

    /// <summary>A hash that also receives what is written, if set.</summary>
    public IncrementalHash? Digest { get; set; }

    public void Write(ReadOnlySpan<byte> bytes)
    {
        Checksum = Castagnoli.Update(Checksum, bytes);
        Digest?.AppendData(bytes);
        while (!bytes.IsEmpty)
        {
            if (_used == _block.Length)
                Flush();
            var count = Math.Min(bytes.Length, _block.Length - _used);
            bytes[..count].CopyTo(_block.AsSpan(_used));
            _used += count;
            bytes = bytes[count..];
        }
    }

    public void Flush()
    {
        RandomAccess.Write(file, _block.AsSpan(0, _used), _offset);
        _offset += _used;
        _used = 0;
    }
}
