namespace Elastickv.Node.Codecs;

/// <summary>Reads protobuf fields as etcd writes them. Anything malformed is an <see cref="InvalidDataException"/>.</summary>
internal ref struct ProtoReader(ReadOnlySpan<byte> message)
{
    private const int LengthDelimited = 2;
    private const int MaxShift = 63;

    private readonly int _length = message.Length;
    private ReadOnlySpan<byte> _rest = message;

    public int Field { get; private set; }

    /// <summary>Whether the current field is length-delimited.</summary>
    public bool HasLength { get; private set; }

    /// <summary>The current field's value, if it is a varint.</summary>
    public ulong Number { get; private set; }

    /// <summary>The current field's bytes, if it is length-delimited.</summary>
    public ReadOnlySpan<byte> Content { get; private set; }

    public readonly int Position => _length - _rest.Length;

    /// <summary>Returns a reader at a field's last occurrence. An absent field is 0 and empty.</summary>
    public readonly ProtoReader this[int field]
    {
        get
        {
            ProtoReader reader = this, found = default;
            while (reader.Next())
                found = reader.Field == field ? reader : found;
            return found;
        }
    }

    public bool Next()
    {
        if (_rest.IsEmpty)
            return false;
        var tag = Varint();
        Field = checked((int)(tag >> 3));
        Number = 0;
        Content = default;
        HasLength = (tag & 7) == LengthDelimited;
        switch (tag & 7)
        {
            case 0:
                Number = Varint();
                return true;
            case LengthDelimited:
                Content = Take(Varint());
                return true;
            default:
                throw new InvalidDataException($"protobuf wire type {tag & 7}");
        }
    }

    /// <summary>Reads a bare varint; false if the bytes end before it does.</summary>
    public bool TryVarint(out ulong value)
    {
        value = 0;
        if (!_rest.ContainsAnyInRange((byte)0, (byte)0x7F))
            return false;
        value = Varint();
        return true;
    }

    private ReadOnlySpan<byte> Take(ulong length)
    {
        if (length > (ulong)_rest.Length)
            throw new InvalidDataException("protobuf field ends early");
        var taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }

    private ulong Varint()
    {
        ulong value = 0;
        for (var shift = 0; shift <= MaxShift; shift += 7)
        {
            var octet = Take(1)[0];
            value |= (ulong)(octet & 0x7F) << shift;
            if (octet < 0x80)
                return value;
        }

        throw new InvalidDataException("protobuf varint too long");
    }
}
