using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Interns the strings that a file repeats, looking them up by UTF-8 bytes without allocating.</summary>
internal sealed class Utf8Names
{
    /// <summary>
    /// The maximum number of interned strings, which bounds memory. Further ones are returned uncached.
    /// </summary>
    private const int MaxNames = 1 << 20;

    private const int MaxCharacters = 256;
    private const int RecentCount = 1 << 8;

    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string>.AlternateLookup<ReadOnlySpan<char>> _lookup;
    private readonly (ulong Bytes, string? Name)[] _recent = new (ulong Bytes, string? Name)[RecentCount];

    public Utf8Names() => _lookup = _names.GetAlternateLookup<ReadOnlySpan<char>>();

    public string Get(ReadOnlySpan<byte> utf8)
    {
        if (utf8.Length >= sizeof(ulong))
            return Find(utf8);
        var bytes = Pack(utf8);
        ref var recent = ref _recent[(bytes * 0x9E3779B97F4A7C15) >> 56];
        if (recent.Name is null || recent.Bytes != bytes)
            recent = (bytes, Find(utf8));
        return recent.Name;
    }

    /// <summary>Packs up to seven bytes and their count into one integer.</summary>
    private static ulong Pack(ReadOnlySpan<byte> utf8)
    {
        var bytes = (ulong)utf8.Length;
        foreach (var one in utf8)
            bytes = (bytes << 8) | one;
        return bytes;
    }

    private string Find(ReadOnlySpan<byte> utf8)
    {
        if (utf8.Length > MaxCharacters)
            return Encoding.UTF8.GetString(utf8);
        Span<char> characters = stackalloc char[MaxCharacters];
        var length = Encoding.UTF8.GetChars(utf8, characters);
        ReadOnlySpan<char> name = characters[..length];
        if (_lookup.TryGetValue(name, out var known))
            return known;
        var text = name.ToString();
        if (_names.Count < MaxNames)
            _names.Add(text, text);
        return text;
    }
}
