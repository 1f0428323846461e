namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>Stands in for what a <see cref="Round"/> fills, so that a row can be checked before a run.</summary>
internal static class RaceSample
{
    public const string Group = "r0-sample";

    /// <summary>Part of the sample of each name and value that may be other than plain ASCII.</summary>
    public const char Awkward = 'Ω';

    /// <summary>Null if a round has no such placeholder.</summary>
    public static string? Find(string placeholder) => placeholder switch
    {
        "group" => Group,
        "key" or "other" => $"{Group}.{placeholder}{Awkward}",
        "a" or "b" or "c" or "value" => $"{placeholder}{Awkward}",
        "canary" or "receipt" => placeholder,
        "id" => "1-1",
        "size" => "100",
        _ => null,
    };

    public static string Fill(string placeholder) => Find(placeholder)
        ?? throw new FormatException("an escape spells a placeholder: write the placeholder without escapes");
}
