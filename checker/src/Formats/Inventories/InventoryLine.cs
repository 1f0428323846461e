using System.Collections.Immutable;
using System.Numerics;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>A claim about some things that a build writes or offers.</summary>
internal sealed record InventoryLine(Topic Topic, ImmutableArray<string> Names)
{
    /// <summary>What a project may say that a row is.</summary>
    public const string Metadata = "metadata", Local = "local", Replicated = "replicated";

    /// <summary>Anything larger is data, and no line can call it metadata.</summary>
    public const int MostMetadataBytes = 1 << 16;

    /// <summary>The file and the number of a project's line; null for a shipped or suggested one.</summary>
    public (string File, int Number)? Place { get; init; }

    /// <summary>The shipped name whose checks apply.</summary>
    public string? Like { get; init; }

    public string? Is { get; init; }

    /// <summary>The prefixes under which an entry may write or remove rows.</summary>
    public ImmutableArray<string>? Writes { get; init; }

    public int? MaxBytes { get; init; }

    /// <summary>The setting or scenario that tests a flag or call.</summary>
    public string? TestedBy { get; init; }

    public string Type { get; init; } = "";

    public string? Key { get; init; }

    /// <summary>The lengths that a row's value can have; empty for any.</summary>
    public ImmutableArray<int> ValueBytes { get; init; } = [];

    /// <summary>The line with its place, for a finding that contradicts it.</summary>
    public string Citation => Place is var (file, number) ? $"{Path.GetFileName(file)}:{number} {this}" : $"{this}";

    /// <summary>The fields that a project may write, as JSON, with the names first.</summary>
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

    /// <summary>The line with a limit that lets metadata of some size grow; null if that is too large.</summary>
    public InventoryLine? WithRoomFor(long bytes) => bytes > MostMetadataBytes ? null : this with
    {
        MaxBytes = Math.Clamp(2 * (int)BitOperations.RoundUpToPowerOf2((uint)bytes), 16, MostMetadataBytes),
    };

    /// <summary>The line as a project writes it.</summary>
    public override string ToString() =>
        $"{{ {string.Join(", ", Fields.Select(one => $"\"{one.Name}\": {one.Json}"))} }}";

    private static string List(ImmutableArray<string> texts) => $"[{string.Join(", ", texts.Select(Quote))}]";

    private static string? Quote(string? text) =>
        text is null ? null : $"\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(text)}\"";
}
