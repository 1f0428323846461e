using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>The envelopes of one file, in the order in which they were found.</summary>
/// <remarks>
/// These are the audit's first two layers: <see cref="FileCarver"/> undoes containers and compression, and
/// <see cref="EnvelopeFinder"/> finds and decrypts envelopes. Neither knows elastickv's rows, entries or file names.
/// </remarks>
internal sealed record CarvedFile(DiskImage Image, DiskFile File, EnvelopeList Envelopes)
{
    public string Path => File.Path;

    /// <summary>Why the file could not be read to its end, or null.</summary>
    public string? Failure { get; init; }

    /// <summary>Carves every file of a run's disks with all its keys. Each file is read once for all callers.</summary>
    public static List<CarvedFile> In(RunRecord run, CancellationToken cancellationToken)
    {
        using var keys = new DiskKeys(run);
        var (identity, finder) = (keys.Ring.Identity, new EnvelopeFinder(keys.Ring, SearchOf(run), keepsKeys: false));
        var carved = new List<CarvedFile>();
        foreach (var (image, file) in run.Disks.SelectMany(image => image.Files, (image, file) => (image, file)))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var inputs = (identity, run.Canaries, RowSources.SqliteWalOf(image, file));
            carved.Add(Derived.From(file, inputs, () => Read(image, file, finder)) with { Image = image });
        }

        return carved;
    }

    public static ValueSearch SearchOf(RunRecord run) =>
        Derived.From(run.History, run.Canaries, () => new ValueSearch(run.Canaries));

    /// <summary>Carves one file anew.</summary>
    public static CarvedFile Read(DiskImage image, DiskFile file, EnvelopeFinder finder)
    {
        string? failure = null;
        finder.Found = [];
        try
        {
            if (finder.HasKeys)
                new FileCarver(image, file, finder).Carve(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            failure = error.Message;
        }

        return new(image, file, finder.Found) { Failure = failure };
    }
}
