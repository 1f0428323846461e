using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Two figures of an encrypted node that would be equal if nothing leaked or grew.</summary>
internal sealed record Measurement(MeasurementKind Kind)
{
    /// <summary>The keys that are added between the two rotations whose calls are counted.</summary>
    public const int AddedKeys = 14;

    /// <summary>The first figure that <see cref="Kind"/> names; null if it was not measured.</summary>
    public long? Low { get; init; }

    public long? High { get; init; }

    /// <summary>How far <see cref="High"/> lies above <see cref="Low"/>.</summary>
    public long? Excess => High < Low ? 0 : High - Low;

    /// <summary>Why this build, driver or disk format cannot be measured.</summary>
    public string? Unsupported { get; init; }

    /// <summary>What went wrong during the measurement.</summary>
    public string? Failure { get; init; }

    [JsonIgnore]
    public string Name => JsonNamingPolicy.KebabCaseLower.ConvertName($"{Kind}");

    /// <summary>
    /// The greatest excess that is not clearly worse than this one; null if none is. A leak is no worse for saving more
    /// bytes, and a few more calls are no growth.
    /// </summary>
    [JsonIgnore]
    public long? Tolerated => Kind == MeasurementKind.RotationCalls ? Excess + (AddedKeys / 2) : Excess == 0 ? 0 : null;

    [JsonIgnore]
    public string Subject => Kind == MeasurementKind.RowSizes
        ? "whether a row's size depends on its secret"
        : "the calls of a rotation to the key service";

    public static MeasurementKind? ParseKind(string name) =>
        Enum.GetValues<MeasurementKind>().Select(kind => new Measurement(kind))
            .FirstOrDefault(one => one.Name == name)?.Kind;

    public bool IsWorseThan(Measurement baseline) => Excess > baseline.Tolerated;

    /// <summary>Returns the line for a summary.</summary>
    public string Describe() =>
        Excess is null ? $"Not measured: {Subject} ({Unsupported ?? Failure})." : $"Measured: {DescribeFigures()}.";

    public string DescribeFigures() => (Kind, Excess) switch
    {
        (MeasurementKind.RowSizes, 0) => "a row is no smaller if its value repeats the secret that it holds",
        (MeasurementKind.RowSizes, _) =>
            $"a row's size depends on its secret: {Low} bytes if the value repeats it, and {High} if not",
        _ => $"a rotation's calls to the key service: {Low} at first, and {High} with {AddedKeys} more old keys",
    };
}
