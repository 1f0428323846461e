using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>Finds the envelopes in bytes of any format, by headers that name a known key.</summary>
/// <remarks>
/// An envelope's end and its row's key are guessed from the lengths in front of it, and the tag rejects every wrong
/// guess. GCM is counter mode, so one that does not open still shows its values. No envelope reaches beyond the next
/// header, which keeps the work linear.
/// </remarks>
/// <param name="keepsKeys">Whether to fill in <see cref="CarvedEnvelope.StoredKey"/>.</param>
internal sealed class EnvelopeFinder(KeyRing ring, ValueSearch values, bool keepsKeys)
{
    /// <summary>The length of the longest row key that is guessed, with the fields around it.</summary>
    public const int LookBehind = 4096;

    /// <summary>How much is decrypted if no length tells an envelope's end.</summary>
    private const int LookAhead = 1 << 16;

    /// <summary>The size of the header of a row, and of that of a proposal. Either precedes an envelope.</summary>
    private const int Lead = RowHeader.Size;

    /// <summary>The bound of versions and flags. It leaves room for new ones, since the tag covers them.</summary>
    private const byte HighestVersion = 15;

    private readonly Dictionary<uint, KnownKey[]> _keys =
        ring.All.GroupBy(key => key.Id).ToDictionary(same => same.Key, same => same.ToArray());

    private readonly SearchValues<byte> _lastBytes = SearchValues.Create([.. ring.Keys.Select(key => (byte)key.Id)]);
    private readonly List<(int Length, int Lead, LengthField Field)> _frames = [];
    private readonly List<Match> _matches = [];
    private byte[] _plain = [], _scratch = [], _bound = [];
    private LengthField _likely;
    private int _rightGuesses;

    /// <summary>Every envelope, and the rare bytes that only look like a header.</summary>
    public EnvelopeList Found { get; set; } = [];

    public bool HasKeys => _keys.Count > 0;

    /// <summary>Searches one pair of a store. Its envelope ends with its value.</summary>
    public void SearchPair(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value, long offset, ulong sequence = 0)
    {
        // Only a short header precedes a row's envelope. Any other value is searched like a file.
        var head = value[..Math.Min(value.Length, (2 * Lead) + Envelope.Overhead)];
        var last = -1;
        for (var at = FindHeader(head, 0); at >= 0; at = FindHeader(head, at + 1))
        {
            var bytes = value[at..];
            last = last == Lead ? last : at;
            foreach (var known in _keys[ReadKeyId(bytes)])
            {
                var isRow = OpensAsRow(known, bytes, value[Math.Max(0, at - Lead)..at], key);
                if (!isRow && !OpensAsEntry(known, bytes))
                    continue;
                Add(known, bytes, bytes.Length, offset, isRow, key);
                Found[^1] = Found[^1] with { Sequence = sequence, IsWhole = true };
                return;
            }
        }

        foreach (var known in last < 0 ? [] : _keys[ReadKeyId(value[last..])])
        {
            Add(known, value[last..], value.Length - last, offset, opensAsRow: null, key);
            Found[^1] = Found[^1] with { IsWhole = true };
        }

        Search(value, last + 1, isLast: true, offset, step: 0);
    }

    /// <summary>Searches bytes that were decoded from the place at an offset.</summary>
    public void Search(ReadOnlySpan<byte> text, long offset) => Search(text, 0, isLast: true, offset, step: 0);

    /// <summary>Searches a window of a stream, and returns the position from which the next one must go on.</summary>
    /// <param name="step">1 if the offset grows with the position in the window, otherwise 0.</param>
    public int Search(ReadOnlySpan<byte> text, int from, bool isLast, long offset, int step)
    {
        for (var at = FindHeader(text, from); at >= 0;)
        {
            var next = FindHeader(text, at + Envelope.Overhead);
            var wanted = GuessFrames(text[..at]);
            if (next < 0 && !isLast && text.Length - at < wanted)
                return at;

            // The last bytes of a tag may begin a false header.
            var end = Math.Min(next < 0 ? text.Length : next + Envelope.PrefixSize, at + wanted);
            from = at + Take(text[Math.Max(0, at - LookBehind)..at], text[at..end], offset + (step * at));
            at = from > at + 1 && (next < 0 || next >= from) ? next : FindHeader(text, from);
        }

        return isLast ? text.Length : Math.Max(from, text.Length - LookBehind);
    }

    private static uint ReadKeyId(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt32BigEndian(bytes[2..]);

    private static Span<byte> Reserve(ref byte[] buffer, int length)
    {
        if (buffer.Length < length)
            buffer = new byte[Math.Max(length, 2 * buffer.Length)];
        return buffer.AsSpan(0, length);
    }

    private int FindHeader(ReadOnlySpan<byte> text, int at)
    {
        while (at <= text.Length - Envelope.Overhead
            && text[(at + Envelope.PrefixSize - 1)..].IndexOfAny(_lastBytes) is >= 0 and var skipped)
        {
            at += skipped;
            if (text.Length - at >= Envelope.Overhead && text[at] is > 0 and <= HighestVersion
                && text[at + 1] <= HighestVersion && _keys.ContainsKey(ReadKeyId(text[at..])))
                return at;
            var zeros = text[at..].IndexOfAnyExcept((byte)0);
            at = zeros < 0 ? text.Length : at + Math.Max(1, zeros);
        }

        return -1;
    }

    /// <summary>Lists the lengths that an envelope after these bytes may have, and returns how much to read.</summary>
    private int GuessFrames(ReadOnlySpan<byte> before)
    {
        _frames.Clear();
        var wanted = LookAhead;
        for (var lead = Lead; lead >= 0; lead -= Lead)
        {
            foreach (var field in LengthField.All)
            {
                var length = field.ReadAtEnd(before[..Math.Max(0, before.Length - lead)]) - lead;
                if (length < Envelope.Overhead)
                    continue;
                var isLikely = lead == Lead && field == _likely.Resize(length + lead);
                _frames.Insert(isLikely ? 0 : _frames.Count, (length, lead, field));
                wanted = Math.Max(wanted, length);
            }
        }

        return wanted;
    }

    /// <summary>Records the envelope at the start of the bytes. Returns its length if it opens, otherwise 1.</summary>
    private int Take(ReadOnlySpan<byte> before, ReadOnlySpan<byte> bytes, long offset)
    {
        var (keys, guessed) = (_keys[ReadKeyId(bytes)], 0);
        foreach (var key in keys)
        {
            foreach (var (length, lead, field) in _frames)
            {
                if (length > bytes.Length)
                    continue;
                guessed = guessed == 0 ? length : guessed;
                var isEntry = key.Purpose == KeyPurpose.Raft && OpensAsEntry(key, bytes[..length]);
                var name = isEntry || lead == 0 ? [] : GuessKey(key, bytes[..length], before, field);
                if (!isEntry && name.IsEmpty && !OpensAsEntry(key, bytes[..length]))
                    continue;
                Add(key, bytes[..length], length, offset, !name.IsEmpty, name);
                _likely = field;
                return length;
            }
        }

        foreach (var key in keys)
            Add(key, bytes, guessed, offset, opensAsRow: null, []);
        return 1;
    }

    /// <summary>Returns the last bytes before a row's value that follow their own length and open it, if any.</summary>
    private ReadOnlySpan<byte> GuessKey(
        KnownKey key, ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> before, LengthField field)
    {
        var end = before.Length - Lead - field.Width;
        for (var size = 1; size < end; size++)
        {
            var name = before[(end - size)..end];
            if (field.Resize(size).ReadAtEnd(before[..(end - size)]) == size
                && OpensAsRow(key, bytes, before[^Lead..], name))
                return name;
        }

        return [];
    }

    /// <summary>Decrypts in counter mode, which is the same as encrypting again.</summary>
    private Span<byte> Decrypt(KnownKey key, ReadOnlySpan<byte> bytes)
    {
        Span<byte> ignored = stackalloc byte[Envelope.TagSize];
        var body = bytes[Envelope.CiphertextOffset..];
        var plain = Reserve(ref _plain, body.Length);
        key.Cipher.Encrypt(bytes.Slice(Envelope.PrefixSize, Nonce.Size), body, plain, ignored);
        return plain;
    }

    private bool OpensAsRow(KnownKey key, ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> header, ReadOnlySpan<byte> name)
    {
        var bound = Reserve(ref _bound, Envelope.PrefixSize + header.Length + name.Length);
        bytes[..Envelope.PrefixSize].CopyTo(bound);
        header.CopyTo(bound[Envelope.PrefixSize..]);
        name.CopyTo(bound[^name.Length..]);
        return Opens(key, bytes, bound);
    }

    private bool OpensAsEntry(KnownKey key, ReadOnlySpan<byte> bytes) =>
        Opens(key, bytes, [AssociatedData.RaftPurpose, bytes[0], .. bytes[2..Envelope.PrefixSize]]);

    /// <summary>
    /// Decrypts an envelope if its tag is valid. A failed decryption throws, which is slow. So while guesses fail, the
    /// plaintext is sealed again and the tags are compared.
    /// </summary>
    private bool Opens(KnownKey key, ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> bound)
    {
        const int Trusted = 32;
        var nonce = bytes.Slice(Envelope.PrefixSize, Nonce.Size);
        var body = bytes[Envelope.CiphertextOffset..^Envelope.TagSize];
        if (_rightGuesses < Trusted)
        {
            Span<byte> tag = stackalloc byte[Envelope.TagSize];
            var plain = Decrypt(key, bytes[..^Envelope.TagSize]);
            key.Cipher.Encrypt(nonce, plain, Reserve(ref _scratch, body.Length), tag, bound);
            _rightGuesses = bytes.EndsWith(tag) ? _rightGuesses + 1 : 0;
            return _rightGuesses > 0;
        }

        try
        {
            key.Cipher.Decrypt(nonce, body, bytes[^Envelope.TagSize..], Reserve(ref _plain, body.Length), bound);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            _rightGuesses = 0;
            return false;
        }
    }

    /// <param name="length">The envelope's length, or 0 if that is unknown.</param>
    /// <param name="opensAsRow">False if it opens as a log entry, and null if it does not open.</param>
    private void Add(
        KnownKey key, ReadOnlySpan<byte> bytes, int length, long offset, bool? opensAsRow, ReadOnlySpan<byte> name)
    {
        var body = bytes[Envelope.CiphertextOffset..];
        var plain = opensAsRow is null ? Decrypt(key, bytes) : _plain.AsSpan(0, body.Length - Envelope.TagSize);
        var isCompressed = (bytes[1] & Envelope.Compressed) != 0;
        var tag = length == 0 ? 0 : BinaryPrimitives.ReadUInt128BigEndian(bytes[(length - Envelope.TagSize)..]);
        Found.Add(new CarvedEnvelope(offset, key, Nonce.Parse(bytes[Envelope.PrefixSize..]))
        {
            Length = length,
            Head = (uint)RowDigest.Of(body[..Envelope.TagSize]),
            Tag = ((uint)(tag >> 96), (uint)tag),
            Values = values.Find(isCompressed ? Decompress(plain) : plain, _matches),
            StoredKey = keepsKeys && !name.IsEmpty ? name.ToArray() : null,
            IsOpened = opensAsRow is not null,
            IsOfRow = opensAsRow ?? key.Purpose != KeyPurpose.Raft,
            IsCompressed = isCompressed,
        });
    }

    /// <summary>Decodes as much of a Snappy block as is valid.</summary>
    private ReadOnlySpan<byte> Decompress(ReadOnlySpan<byte> packed)
    {
        const long HighestRatio = 22;
        var length = SnappyBlock.PlainLength(packed);
        if (length < 0 || length > Math.Min(LengthField.Longest, HighestRatio * packed.Length))
            return [];
        _ = SnappyBlock.TryDecode(packed, Reserve(ref _scratch, (int)length), out var written, out _);
        return _scratch.AsSpan(0, written);
    }
}
