using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>The name-value records of a PAX extended header, which describe the following tar member.</summary>
internal sealed class PaxRecords
{
    private const string AttributePrefix = "SCHILY.xattr.";

    private readonly List<(string Name, string Value)> _records = [];

    /// <summary>All records in order, including repeated names.</summary>
    public IReadOnlyList<(string Name, string Value)> All => _records;

    /// <summary>The extended attributes of the member (xattr(7)), as GNU tar and star keep them.</summary>
    public List<(string Name, byte[] Value)> Attributes { get; } = [];

    /// <summary>Returns the last value with the given name, or null.</summary>
    public string? Find(string name) => _records.FindLast(record => record.Name == name).Value;

    /// <summary>Returns a record's value as a non-negative number, or null if it is absent.</summary>
    /// <exception cref="InvalidDataException">The value is not a non-negative number.</exception>
    public long? FindNumber(string name) => Find(name) is { } text ? ParseNumber(text) : null;

    /// <exception cref="InvalidDataException">The text is not a non-negative number.</exception>
    public static long ParseNumber(string text) => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        ? number
        : throw new InvalidDataException("an extended header of the archive has an invalid number");

    /// <exception cref="InvalidDataException">It is malformed.</exception>
    public void Add(ReadOnlySpan<byte> header)
    {
        while (!header.IsEmpty)
        {
            var space = header.IndexOf((byte)' ');
            if (space < 1 || !int.TryParse(header[..space], NumberStyles.None, CultureInfo.InvariantCulture, out var length) || length <= space + 1 || length > header.Length
                || header[length - 1] != '\n')
            {
                throw new InvalidDataException("an extended header of the archive is malformed");
            }

            var record = header[(space + 1)..(length - 1)];
            var equals = record.IndexOf((byte)'=');
            if (equals < 1)
                throw new InvalidDataException("an extended header of the archive is malformed");
            var name = Encoding.UTF8.GetString(record[..equals]);
            _records.Add((name, Encoding.UTF8.GetString(record[(equals + 1)..])));
            if (name.StartsWith(AttributePrefix, StringComparison.Ordinal))
                Attributes.Add((name[AttributePrefix.Length..], record[(equals + 1)..].ToArray()));
            header = header[length..];
        }
    }
}
