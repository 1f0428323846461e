using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

/// <summary>Interns the keywords and symbols that an EDN history repeats.</summary>
internal sealed class EdnWords
{
    private const int MaxWords = 1 << 16;
    private readonly Dictionary<string, Word> _words = new(StringComparer.Ordinal);
    private string? _last;
    private Word? _lastWord;

    public Utf8Names Names { get; } = new();

    /// <summary>A scratch stack for the items of collections that are still being parsed.</summary>
    public List<OperationValue> Items { get; } = [];

    public Word Get(ReadOnlySpan<byte> utf8)
    {
        var text = Names.Get(utf8);
        if (ReferenceEquals(text, _last))
            return _lastWord!;
        if (!_words.TryGetValue(text, out var word))
        {
            word = new Word(text);
            if (_words.Count < MaxWords)
                _words.Add(text, word);
        }

        (_last, _lastWord) = (text, word);
        return word;
    }
}
