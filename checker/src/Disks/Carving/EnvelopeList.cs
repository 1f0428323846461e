using System.Collections;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>A list that grows by pages. A file may have millions of envelopes, and no step copies them.</summary>
internal sealed class EnvelopeList : IReadOnlyList<CarvedEnvelope>
{
    private const int PageSize = 64;

    private readonly List<CarvedEnvelope[]> _pages = [];

    public int Count { get; private set; }

    public ref CarvedEnvelope this[int index] => ref _pages[index / PageSize][index % PageSize];

    CarvedEnvelope IReadOnlyList<CarvedEnvelope>.this[int index] => this[index];

    public void Add(in CarvedEnvelope envelope)
    {
        if (Count % PageSize == 0)
            _pages.Add(new CarvedEnvelope[PageSize]);
        this[Count++] = envelope;
    }

    public IEnumerator<CarvedEnvelope> GetEnumerator()
    {
        for (var index = 0; index < Count; index++)
            yield return this[index];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
