namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>Enumerates the runs of an alphabet's characters that have a minimum length.</summary>
internal ref struct RunWalk(ReadOnlySpan<byte> text, LetterSet letters, int shortest)
{
    private readonly ReadOnlySpan<byte> _text = text;

    public int Start { get; private set; }

    public int End { get; private set; }

    public bool Next()
    {
        var found = letters.IndexOfRun(_text[End..], shortest);
        if (found < 0)
            return false;
        Start = End + found;
        var length = _text[Start..].IndexOfAnyExcept(letters.Values);
        End = length < 0 ? _text.Length : Start + length;
        return true;
    }
}
