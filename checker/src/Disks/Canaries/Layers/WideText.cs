using System.Buffers;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Decodes UTF-16 characters up to U+00FF, in either byte order, to single bytes.</summary>
internal static class WideText
{
    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        var view = ArrayPool<byte>.Shared.Rent((run.Length / 2) + 1);

        // Try both parities, since the alignment may change within the run.
        for (var parity = 0; parity < 2; parity++)
        {
            var length = 0;
            for (var i = parity; i < run.Length; i += 2)
                view[length++] = run[i];
            if (view.AsSpan(0, length).ContainsAnyExcept((byte)0))
                sink.Take(view.AsSpan(0, length), parity, "UTF-16");
        }

        ArrayPool<byte>.Shared.Return(view);
    }
}
