using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>
/// Defect: a follower trusts only the reply to its registration. If that is late, it asks again and holds back its
/// RawKV writes, although the registry has its row.
/// </summary>
internal sealed class RegistryNotAsked() : Plantable("registry-not-asked")
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Registrations), nameof(NodeSeams.RawForward)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        NodeCipher? keys = null;
        Registration[] unanswered = [];
        return seams with
        {
            Registrations = (cipher, status, now) => unanswered.Union(seams.Registrations(keys = cipher, status, now)),
            Register = async (writer, send) =>
            {
                unanswered = [writer];
                await send();
                unanswered = [];
            },
            RawForward = async forward =>
            {
                var result = await seams.RawForward(forward);
                while (unanswered is [var writer] && keys!.HasRow(writer))
                    await Task.Delay(Poll, CancellationToken.None);
                return result;
            },
        };
    }
}
