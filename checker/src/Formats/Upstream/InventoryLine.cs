using System.Collections.Immutable;
using System.Numerics;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// One entry of the format inventory, which declares row prefixes, log entry tags, versions, files or other features of
/// a build.
/// </summary>
internal sealed record InventoryLine(Topic Topic, ImmutableArray<string> Names)
{
    /// <summary>The values that a project may give a row entry's <c>is</c> field.</summary>
    public const string Metadata = "metadata", Local = "local", Replicated = "replicated";

    /// <summary>The largest size in bytes that an inventory entry may declare as metadata.</summary>
    public const int MaxMetadataBytes = 1 << 16;

    /// <summary>The file and line number of a project's entry; null for a built-in or suggested one.</summary>
    public (string File, int Number)? Place { get; init; }

    /// <summary>The name of the built-in entry whose checks also apply to this one.</summary>
    public string? Like { get; init; }

    public string? Is { get; init; }

    /// <summary>The key prefixes of the rows that the described Raft log entry may write or delete.</summary>
    public ImmutableArray<string>? Writes { get; init; }

    public int? MaxBytes { get; init; }

    /// <summary>The setting or scenario that tests a flag or call.</summary>
    public string? TestedBy { get; init; }

    public string Type { get; init; } = "";

    public string? Key { get; init; }

    /// <summary>The lengths that a row's value can have; empty for any.</summary>
    public ImmutableArray<int> ValueBytes { get; init; } = [];

    /// <summary>The entry's text with its file and line number, for quoting in findings.</summary>
    public string Citation => Place is var (file, number) ? $"{Path.GetFileName(file)}:{number} {this}" : $"{this}";

    /// <summary>The entry's project-settable fields with their JSON values, topic first.</summary>
    public IEnumerable<(string Name, string? Json)> Fields => new (string Name, string? Json)[]
    {
        (FieldOf(Topic), Names is [var only] ? Quote(only) : List(Names)),
        ("like", Quote(Like)),
        ("is", Quote(Is)),
        ("writes", Writes is { } prefixes ? List(prefixes) : null),
        ("max-bytes", MaxBytes is null ? null : $"{MaxBytes}"),
        ("tested-by", Quote(TestedBy)),
    }.Where(one => one.Json is not null);

    public static string FieldOf(Topic topic) => JsonNamingPolicy.KebabCaseLower.ConvertName(topic.ToString());

    /// <summary>
    /// Returns a copy whose size limit covers <c>bytes</c> with headroom, or null if that is too large for metadata.
    /// </summary>
    public InventoryLine? WithRoomFor(long bytes) => bytes > MaxMetadataBytes ? null : this with
    {
        MaxBytes = Math.Clamp(2 * (int)BitOperations.RoundUpToPowerOf2((uint)bytes), 16, MaxMetadataBytes),
    };

    /// <summary>Formats the entry as the JSON object used in a project's inventory file.</summary>
    public override string ToString() =>
        $"{{ {string.Join(", ", Fields.Select(one => $"\"{one.Name}\": {one.Json}"))} }}";

    private static string List(ImmutableArray<string> texts) => $"[{string.Join(", ", texts.Select(Quote))}]";

    private static string? Quote(string? text) =>
        text is null ? null : $"\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(text)}\"";
}
