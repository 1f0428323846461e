using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A sidecar that gets shorter keeps the end of its previous content. Once a key is retired the file cannot be parsed,
/// and the node does not start again.
/// Modelled on https://github.com/nats-io/nats-server/pull/3283.
/// </summary>
internal sealed class SidecarNotTruncated(NodeLog log) : UnscriptedDefect("sidecar-not-truncated", log)
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Sidecar = path => new OverwrittenFile(seams.Sidecar(path), ReportTriggered) };

    private sealed class OverwrittenFile(SidecarFile file, Action strike) : SidecarFile(file.Path)
    {
        public override Sidecar? Read() => file.Read();

        public override void RequirePrivate() => file.RequirePrivate();

        public override void Write(Sidecar sidecar)
        {
            var previous = Exists ? File.ReadAllBytes(Path) : [];
            file.Write(sidecar);

            // An early storage cutover makes the file one byte shorter. That is spared, to keep the bug latent.
            var length = (int)new FileInfo(Path).Length;
            if (length >= previous.Length - 1)
                return;
            File.AppendAllBytes(Path, previous.AsSpan(length));
            strike();
        }
    }
}
