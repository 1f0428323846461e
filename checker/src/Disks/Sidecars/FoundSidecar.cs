using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

internal sealed record FoundSidecar(DiskImage Image, DiskFile File, Sidecar Sidecar);
