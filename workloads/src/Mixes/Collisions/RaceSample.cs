namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>Sample values for the placeholders in race requests, used to validate them before a run.</summary>
internal static class RaceSample
{
    public const string Group = "r0-sample";

    /// <summary>A non-ASCII character included in each sample whose real value may be non-ASCII.</summary>
    public const char Awkward = 'Ω';

    /// <summary>Returns a placeholder's sample value, or null if the placeholder is unknown.</summary>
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
