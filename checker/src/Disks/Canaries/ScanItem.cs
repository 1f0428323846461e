using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>A unit of work in the parallel scan for cleartext.</summary>
internal abstract record ScanItem(DiskImage Image, DiskFile File);
