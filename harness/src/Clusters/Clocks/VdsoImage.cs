using System.Buffers.Binary;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

/// <summary>Parses a process's vDSO, the 64-bit ELF library that provides the time without a system call.</summary>
/// <param name="content">The whole mapping.</param>
internal sealed class VdsoImage(byte[] content)
{
    private const int SectionHeader = 64;
    private const int DynamicSymbols = 11;
    private const int Symbol = 24;
    private const int Alignment = 8;

    /// <summary>The offset of the unused space between the end of the library and the end of its last page.</summary>
    public int Tail => (content.AsSpan().LastIndexOfAnyExcept((byte)0) + Alignment * 2) / Alignment * Alignment;

    /// <summary>The number of unused bytes at the end of the mapping.</summary>
    public int FreeBytes => content.Length - Tail;

    /// <summary>Returns the offset of a function, or null if the symbol is missing.</summary>
    public int? Find(string function)
    {
        var sections = (int)Long(40);
        for (var section = sections; section < sections + (Short(60) * SectionHeader); section += SectionHeader)
        {
            if (Int(section + 4) != DynamicSymbols)
                continue;
            var names = (int)Long(sections + (Int(section + 40) * SectionHeader) + 24);
            var first = (int)Long(section + 24);
            for (var symbol = first; symbol < first + (int)Long(section + 32); symbol += Symbol)
            {
                if (NameAt(names + Int(symbol)) == function)
                    return (int)Long(symbol + 8);
            }
        }

        return null;
    }

    private string NameAt(int start) => Encoding.ASCII.GetString(content.AsSpan(start, content.AsSpan(start).IndexOf((byte)0)));

    private long Long(int offset) => BinaryPrimitives.ReadInt64LittleEndian(content.AsSpan(offset));

    private int Int(int offset) => BinaryPrimitives.ReadInt32LittleEndian(content.AsSpan(offset));

    private int Short(int offset) => BinaryPrimitives.ReadUInt16LittleEndian(content.AsSpan(offset));
}
