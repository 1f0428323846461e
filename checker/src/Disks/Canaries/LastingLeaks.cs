using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Deduplicates leaks across captures, so that a value that stays in a file is reported only for the last capture that
/// has it.
/// </summary>
internal static class LastingLeaks
{
    /// <summary>
    /// Returns each file's leaks in capture order, omitting those that a later capture of that file still shows.
    /// </summary>
    public static IEnumerable<FileLeaks> Deduplicate(IReadOnlyCollection<FileLeaks> leaks, ImmutableArray<DiskImage> images)
    {
        foreach (var file in leaks.GroupBy(leak => (leak.Image.QualifiedNode, leak.Path)))
        {
            var ordered = file.OrderBy(leak => images.IndexOf(leak.Image)).ToList();
            for (var i = 0; i < ordered.Count; i++)
            {
                var gone = ordered.Skip(i + 1).Aggregate(ordered[i], (left, later) => left.Without(later));
                if (gone.Count > 0)
                    yield return gone;
            }
        }
    }
}
