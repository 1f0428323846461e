using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>
/// Reads the files of a POSIX or GNU tar archive in order, supporting long names, large sizes and sparse files.
/// Folders, symbolic links and devices are only recorded as metadata.
/// </summary>
internal sealed class TarWalk(Stream archive)
{
    /// <summary>The largest accepted name or extended header, in bytes.</summary>
    private const int MaximumText = 1 << 20;

    private readonly byte[] _block = new byte[TarHeader.BlockSize];
    private readonly byte[] _skipBuffer = new byte[1 << 13];
    private readonly PaxRecords _globalRecords = new();
    private long _left;
    private long _padding;

    /// <summary>
    /// The metadata read so far: link targets, extended attributes, and the names of folders, pipes and devices.
    /// </summary>
    public List<(string Name, byte[] Content)> Beside { get; } = [];

    /// <summary>The symbolic links read so far, with their targets.</summary>
    public List<(string Name, string Target)> Links { get; } = [];

    /// <summary>Advances to the next file. Returns null at the end of the archive.</summary>
    /// <exception cref="InvalidDataException">The archive is damaged or cut off.</exception>
    public TarMember? Next()
    {
        var next = new PaxRecords();
        string? name = null, link = null;
        while (ReadHeader() is { } header)
        {
            Begin(header.Size);
            switch (header.Type)
            {
                case TarHeader.GnuLongName:
                    name = ReadText();
                    break;
                case TarHeader.GnuLongLink:
                    link = ReadText();
                    break;
                case TarHeader.PaxOfNext:
                    next.Add(ReadSmall());
                    break;
                case TarHeader.PaxGlobal:
                    _globalRecords.Add(ReadSmall());
                    break;
                case TarHeader.GnuContinued:
                    throw new InvalidDataException(
                        "it is a later volume of a multi-volume archive: join the volumes first");
                default:
                    if (Member(header, name, link, next) is { } member)
                        return member;
                    (name, link, next) = (null, null, new PaxRecords());
                    break;
            }
        }

        return null;
    }

    /// <summary>Reads the current member's stored bytes. Returns 0 at their end.</summary>
    /// <exception cref="InvalidDataException">The archive is truncated.</exception>
    public int Read(Span<byte> buffer)
    {
        var wanted = (int)Math.Min(buffer.Length, _left);
        if (wanted == 0)
            return 0;
        Fill(buffer[..wanted]);
        _left -= wanted;
        return wanted;
    }

    private TarMember? Member(TarHeader header, string? longName, string? longLink, PaxRecords pax)
    {
        var size = pax.FindNumber("size") ?? _globalRecords.FindNumber("size") ?? header.Size;
        var name = pax.Find("GNU.sparse.name") ?? pax.Find("path") ?? longName ?? header.Name;
        Beside.AddRange(pax.Attributes.Select(attribute => ($"{name} (attribute {attribute.Name})", attribute.Value)));
        switch (header.Type)
        {
            case TarHeader.SymbolicLink:
                Links.Add((name, pax.Find("linkpath") ?? longLink ?? header.LinkName));
                Beside.Add((name, Encoding.UTF8.GetBytes(Links[^1].Target)));
                return null;
            case TarHeader.Folder or TarHeader.CharacterDevice or TarHeader.BlockDevice or TarHeader.Pipe or TarHeader.GnuVolume or TarHeader.GnuFolder:
                Beside.Add((name, []));
                return null;
            case TarHeader.HardLink:
                return new TarMember(name, header.Mode, 0, [], pax.Find("linkpath") ?? longLink ?? header.LinkName);
            case TarHeader.GnuSparse:
                return OldSparse(header, name, size);
        }

        Begin(size);
        if (pax.Find("GNU.sparse.major") == "1")
            return new TarMember(name, header.Mode, RealSize(pax), SparseMap.Validate(ReadMap(), RealSize(pax), _left), LinkTo: null);
        if (SparseMap.Of(pax) is { } map)
            return new TarMember(name, header.Mode, RealSize(pax), SparseMap.Validate(map, RealSize(pax), _left), LinkTo: null);
        return name.EndsWith('/') && size == 0 ? null : new TarMember(name, header.Mode, size, [new TarExtent(0, size)], LinkTo: null);
    }

    private static long RealSize(PaxRecords pax) => pax.FindNumber("GNU.sparse.realsize") ?? pax.FindNumber("GNU.sparse.size")
        ?? throw new InvalidDataException("a sparse file in the archive has no length");

    /// <summary>
    /// Reads an old GNU sparse member, which lists four extents in its header and any more in following blocks.
    /// </summary>
    private TarMember OldSparse(TarHeader header, string name, long stored)
    {
        const int Pairs = 386;
        const int Extended = 482;
        const int ExtendedAgain = 504;
        const int Length = 483;
        var extents = new List<TarExtent>();
        var length = TarHeader.Number(_block.AsSpan(Length, 12));
        SparseMap.AddPairs(_block.AsSpan(Pairs, Extended - Pairs), extents);
        for (var more = _block[Extended] != 0; more; more = _block[ExtendedAgain] != 0)
        {
            Fill(_block);
            SparseMap.AddPairs(_block.AsSpan(0, ExtendedAgain), extents);
        }

        Begin(stored);
        return new TarMember(name, header.Mode, length, SparseMap.Validate(extents, length, stored), LinkTo: null);
    }

    /// <summary>
    /// Reads a PAX 1.0 sparse map: a count and then offset-length pairs, one number per line, padded to a whole block.
    /// </summary>
    private List<TarExtent> ReadMap()
    {
        var extents = new List<TarExtent>();
        var position = 0;
        for (var count = ReadLine(ref position); count > 0; count--)
            SparseMap.Add(extents, ReadLine(ref position), ReadLine(ref position));
        return extents;
    }

    private long ReadLine(ref int position)
    {
        const int LongestNumber = 20;
        var digits = new StringBuilder();
        while (digits.Length <= LongestNumber)
        {
            if (position == 0 && Read(_block) < _block.Length)
                break;
            var digit = (char)_block[position];
            position = (position + 1) % _block.Length;
            if (digit == '\n')
                return PaxRecords.ParseNumber(digits.ToString());
            digits.Append(digit);
        }

        throw new InvalidDataException("the sparse map of a file in the archive is malformed");
    }

    /// <summary>Reads the next header. Returns null at the end-of-archive marker.</summary>
    private TarHeader? ReadHeader()
    {
        SkipRest();
        Fill(_block);
        if (!_block.AsSpan().ContainsAnyExcept((byte)0))
            return null;
        return TarHeader.Parse(_block) ?? throw new InvalidDataException(
            "the archive has invalid data where a header is expected");
    }

    private void Begin(long size)
    {
        _left = size;
        _padding = (TarHeader.BlockSize - (size % TarHeader.BlockSize)) % TarHeader.BlockSize;
    }

    private byte[] ReadSmall()
    {
        if (_left > MaximumText)
            throw new InvalidDataException("a name or an extended header of the archive is too long");
        var bytes = new byte[_left];
        Read(bytes);
        return bytes;
    }

    private string ReadText() => Encoding.UTF8.GetString(ReadSmall()).TrimEnd('\0');

    private void SkipRest()
    {
        for (var skip = _left + _padding; skip > 0;)
        {
            var part = _skipBuffer.AsSpan(0, (int)Math.Min(_skipBuffer.Length, skip));
            Fill(part);
            skip -= part.Length;
        }

        (_left, _padding) = (0, 0);
    }

    private void Fill(Span<byte> buffer)
    {
        if (archive.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false) < buffer.Length)
            throw new InvalidDataException("it is truncated: the end-of-archive marker is missing");
    }
}
