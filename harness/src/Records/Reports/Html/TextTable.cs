using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Interns strings as numbers, with 0 for null. Long strings are truncated, and once the table is full, new ones map to
/// "…".
/// </summary>
/// <param name="most">How many texts there may be.</param>
/// <param name="longest">How many characters one may have.</param>
internal sealed class TextTable(int most, int longest)
{
    private const string Rest = "…";

    private readonly Dictionary<string, uint> _numbers = new(StringComparer.Ordinal);
    private readonly List<string?> _texts = [null];

    public IReadOnlyList<string?> Texts => _texts;

    /// <param name="length">How many characters this text may have, if not as many as the others.</param>
    public uint NumberOf(string? text, int? length = null)
    {
        if (text is null)
            return 0;
        if (text.Length > (length ?? longest))
            text = text[..(length ?? longest)] + Rest;
        if (_numbers.TryGetValue(text, out var number))
            return number;
        if (_texts.Count >= most && text != Rest)
            return NumberOf(Rest);
        number = (uint)_texts.Count;
        _texts.Add(text);
        _numbers.Add(text, number);
        return number;
    }

    /// <summary>Writes the texts as a JSON list, in the order of their numbers.</summary>
    public void Write(Stream stream) => JsonSerializer.Serialize(stream, _texts, PageContent.Json);
}
