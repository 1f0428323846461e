using Elastickv.Node.Configuration;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>
/// Upstream reads its sidecar before it applies a key change, so a test can hold it there. The upstream profile opens
/// the file at that point too, but uses the keys in its memory.
/// </summary>
internal static class ApplyingRead
{
    public static PayloadApplier Add(PayloadApplier apply, NodeOptions options) =>
        options.Profile != NodeProfile.Upstream ? apply : (index, payload, batch) =>
        {
            if (payload.Span is [(byte)Opcode.Bootstrap or (byte)Opcode.Rotation, ..])
                Open(options.SidecarPath);
            return apply(index, payload, batch);
        };

    private static void Open(string path)
    {
        try
        {
            File.OpenHandle(path).Dispose();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The write that follows reports what is wrong with the file.
        }
    }
}
