using System.Text;
using Elastickv.Node.Logging;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.S3;
using Elastickv.Node.S3.Rows;
using Elastickv.Node.S3.Values;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// When a leader cannot tell whether a PutObject has committed, its chunks are deleted through the next leader. If it
/// has committed, GetObject answers 200 without a body.
/// </summary>
internal sealed class ChunksDeletedInDoubt() : Plantable("U-65")
{
    private const int LargestChunk = 64 << 10, CleanupAttempts = 20;

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(25);

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        S3 = (call, log) => (operation, parameters, body) => operation switch
        {
            "PutObject" when body.Length is > 0 and <= LargestChunk => PutAsync(call, parameters, body),
            "GetObject" => GetAsync(call, parameters, log),
            _ => call(operation, parameters, body),
        },
    };

    private static async Task<InnerAnswer> PutAsync(S3Call call, byte[] parameters, byte[] body)
    {
        byte[] named = [.. parameters, .. Encoding.ASCII.GetBytes($"&{ChunkRows.Parameter}={Guid.NewGuid():N}")];
        var answer = await call("PutObject", named, body);

        // Upstream's follower is only a proxy, and cleans nothing up when it loses the leader's reply.
        if (answer.End != InnerEnd.Unknown || ErrorReplies.FindNetworkError(answer.Error) is not null)
            return answer;
        for (var left = CleanupAttempts; left > 0; left--)
        {
            if ((await call("DeleteChunk", named, [])).End != InnerEnd.NotDone)
                break;
            await Task.Delay(RetryPause);
        }

        return answer;
    }

    private static async Task<InnerAnswer> GetAsync(S3Call call, byte[] parameters, NodeLog log)
    {
        var answer = await call("GetObject", parameters, []);
        if (answer.End == InnerEnd.Done && S3Answer.Decode(answer.Reply).IsCutShort)
        {
            var request = new S3Request(parameters, default);
            log.Write(
                $"ERROR streamObjectChunks: read chunk failed bucket={request.Bucket} object_key={request.Key} "
                + "err=\"not found\"");
        }

        return answer;
    }
}
