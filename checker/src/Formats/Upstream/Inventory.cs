using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// The catalogue of on-disk formats and features that an elastickv build may have: built-in entries plus a project's
/// additions. It is ambient, like the current culture, because all format readers need it, including public ones with
/// fixed signatures.
/// </summary>
internal sealed class Inventory
{
    private static readonly AsyncLocal<Inventory?> Ambient = new();

    private readonly Dictionary<string, InventoryLine> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int?[]> _versions = new(StringComparer.Ordinal);
    private readonly (EntryKind, InventoryLine?)[] _tags = new (EntryKind, InventoryLine?)[256];

    /// <summary>
    /// The row layouts, indexed by the second byte of their key prefix and sorted longest prefix first.
    /// </summary>
    private readonly List<RowLayout>?[] _layouts = new List<RowLayout>?[256];

    public Inventory(IReadOnlyList<InventoryLine> lines, string text)
    {
        (Lines, Text) = (lines, text);
        foreach (var line in lines)
        {
            foreach (var name in line.Names.Where(name => _byName.TryAdd($"{(int)line.Topic} {name}", line)))
                Add(name, line, Find(line.Topic, line.Like ?? name) ?? line);
        }

        foreach (var layouts in _layouts)
            layouts?.Sort((one, other) => other.Prefix.Length - one.Prefix.Length);
    }

    public static Inventory Shipped { get; } = ReadShipped();

    public static Inventory Current => Ambient.Value ?? Shipped;

    public IReadOnlyList<InventoryLine> Lines { get; }

    public List<RowLayout> Layouts { get; } = [];

    /// <summary>The source text of the project's inventory file, or of the built-in one.</summary>
    public string Text { get; }

    public IEnumerable<InventoryLine> Additions => Lines.Where(line => line.Place is not null);

    /// <summary>Runs <c>work</c>, and any tasks that it starts, with this inventory as the current one.</summary>
    public T Apply<T>(Func<T> work)
    {
        var before = Ambient.Value;
        Ambient.Value = this;
        try
        {
            return work();
        }
        finally
        {
            Ambient.Value = before;
        }
    }

    public InventoryLine? Find(Topic topic, string name) => _byName.GetValueOrDefault($"{(int)topic} {name}");

    public (EntryKind Kind, InventoryLine? Line) FindTag(byte tag) => _tags[tag];

    /// <summary>
    /// Returns the built-in format version that <c>version</c> is parsed as, or null if it is not listed.
    /// </summary>
    public int? FindVersion(string format, int version) =>
        version is >= 0 and <= byte.MaxValue ? _versions[format][version] : null;

    /// <summary>
    /// Checks whether an error message matches a project's alternative wording for a known refusal reason.
    /// </summary>
    public bool Rewords(string reason, string refusal) => Additions.Any(line =>
        line.Topic == Topic.Refusal && line.Like == reason
        && line.Names.Any(words => refusal.Contains(words, StringComparison.OrdinalIgnoreCase)));

    /// <summary>The layout with the longest prefix that covers a key.</summary>
    public RowLayout? FindLayout(ReadOnlySpan<byte> key)
    {
        if (key.Length < 2 || _layouts[key[1]] is not { } layouts)
            return null;
        foreach (var layout in CollectionsMarshal.AsSpan(layouts))
        {
            // Prefixes begin and end alike, so the byte before the last rules out most.
            if (layout.Bytes is var prefix && prefix.Length <= key.Length && key[prefix.Length - 2] == prefix[^2]
                && layout.Covers(key))
                return layout;
        }

        return null;
    }

    private static Inventory ReadShipped()
    {
        using var stream = typeof(Inventory).Assembly.GetManifestResourceStream("inventory.json")!;
        var json = new byte[stream.Length];
        stream.ReadExactly(json);
        return new Inventory(InventoryReader.Parse(json, file: null), Encoding.UTF8.GetString(json));
    }

    private static T ParseWord<T>(string? word, T otherwise)
        where T : struct, Enum => word is null or InventoryLine.Replicated
        ? otherwise
        : Enum.Parse<T>(word.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private static int ParseVersion(string name) => int.Parse(name.Split(' ')[1], CultureInfo.InvariantCulture);

    private void Add(string name, InventoryLine line, InventoryLine model)
    {
        switch (line.Topic)
        {
            case Topic.Row:
                var (family, shape) = (ParseWord(model.Is, RowFamily.Other), ParseWord(model.Key, KeyShape.Unstated));
                Layouts.Add(new RowLayout(name, family, shape, line, model));
                (_layouts[name[1]] ??= []).Add(Layouts[^1]);
                break;
            case Topic.Entry when name.Length == 2:
                _tags[Convert.FromHexString(name)[0]] = (ParseWord(model.Is, EntryKind.Opaque), line);
                break;
            case Topic.Version:
                var format = name.Split(' ')[0];
                _versions.TryAdd(format, new int?[256]);
                _versions[format][ParseVersion(name)] = ParseVersion(line.Like ?? name);
                break;
        }
    }
}
