using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>The disk image, file and offset that scanned bytes came from.</summary>
/// <param name="Place">What kind of file it is.</param>
internal readonly record struct Origin(DiskImage Image, DiskFile File, Place Place, long Offset);
