using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Begins the operation of a window, and stops it at its <see cref="Hold"/>. Disposing releases it.</summary>
internal sealed class WindowHolds(StepContext step, ClusterStep.Window window) : IAsyncDisposable
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(10);

    private readonly Voters _voters = new(step);
    private readonly List<ScriptedNode> _paused = [];
    private MessageHold? _messages;
    private SidecarLeases? _leases;

    /// <summary>The node that leads while the window is open.</summary>
    public ScriptedNode Leader { get; } =
        window.Operation is ClusterStep.RestartFollower { Rotates: true } ? step.Subject : step.Nodes[0];

    /// <summary>The nodes that can report their status while the window is open.</summary>
    public IEnumerable<ScriptedNode> Responsive =>
        step.Nodes.Except(_paused).Where(node => node != Leader || _leases is null);

    /// <summary>The answer to the operation's call, once <see cref="OpenAsync"/> has sent it.</summary>
    public Task<string>? Answer { get; private set; }

    /// <summary>A sidecar without keys. The read of a bootstrap can be held only if there is a file.</summary>
    private static ReadOnlySpan<byte> EmptySidecar => """
        {"version":2,"raft_applied_index":0,"storage_envelope_active":false,"raft_envelope_cutover_index":0,
         "active":{"storage":0,"raft":0},"keys":{}}
        """u8;

    /// <summary>Returns whether the operation was caught.</summary>
    /// <param name="send">Sends the operation's call; null if the operation is a restart.</param>
    /// <exception cref="NotSupportedException">The driver has no such hold.</exception>
    public async Task<bool> OpenAsync(Func<Task<string>>? send)
    {
        if (window.Hold == Hold.Pause)
        {
            await PauseFollowersAsync();
            Answer = send!();
            await step.SleepAsync(milliseconds: 200);
            return true;
        }

        if (_leases is not null)
        {
            _leases.Install();
            var isCaught = await _leases.CatchAsync(ReadAim.Apply, Answer = send!()) is not null;

            // The leader sends no heartbeats for longer than two followers would wait before they elect another.
            if (isCaught && window.Expires && step.Nodes.Length > 2)
                await PauseFollowersAsync();
            return isCaught;
        }

        var hold = _messages = new(IsAwaited) { HoldsReply = window.Hold == Hold.Reply };
        if (window.Operation is ClusterStep.RestartFollower { Rotates: true })
        {
            await _voters.RestartAsync([Leader], rotates: true);
            await step.SettleAsync(awaitsRegistration: true);
            _voters.Apply(hold);
            await _voters.LeadAsync(Leader);
        }
        else
        {
            _voters.Apply(hold);
            await (send is null ? _voters.RestartAsync([step.Subject]) : Task.FromResult(Answer = send()));
        }

        // The registration that follows a call is held only after the call's answer.
        var endsWithCall = window.Hold is Hold.Fanout or Hold.Append;
        await Repeat.UntilAsync(
            _ => Task.FromResult(hold.HasCaught || !step.CanServe || (endsWithCall && Answer?.IsCompleted == true)),
            Poll, step.Timeout / 2, TimeProvider.System, step.Stop);
        if (!endsWithCall && Answer is not null)
            await Answer;
        if (send is null && !endsWithCall)
            await step.WaitAsync(() => step.Scripted.FindLagAsync(step.Timeout, step.Stop));
        return hold.HasCaught;
    }

    /// <summary>Does what must come before the operation, and may take a while.</summary>
    public async Task PrepareAsync()
    {
        if (window.Hold != Hold.Apply)
            return;

        var content = SidecarFile.Of(step.State.Images[0])?.ReadContent().ToArray() ?? [.. EmptySidecar];
        await (_leases = new(step, Leader, content)).ParkTimerAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _messages?.Dispose();
        _leases?.Dispose();
        foreach (var node in _paused)
            await node.Node.ResumeAsync(CancellationToken.None);
        _paused.Clear();
    }

    private async Task PauseFollowersAsync()
    {
        foreach (var node in step.Nodes.Where(node => node != Leader))
        {
            _paused.Add(node);
            await node.Node.PauseAsync(step.Stop);
        }
    }

    private bool IsAwaited(PeerMessage message) => (window.Hold, message) switch
    {
        (Hold.Append, PeerMessage.Append append) => append.Entries.Any(entry => window.Operation switch
        {
            KeyCall { Verb: KeyVerb.Add } => entry.ChangesMembers,
            _ when entry.ChangesMembers => false,
            KeyCall { Verb: KeyVerb.Register } =>
                EncryptionEntry.Parse(step.State.Audit.OpenEntry(entry.Data))?.Kind == EncryptionEntryKind.Registration,
            _ => EncryptionEntry.IsKeyChange(step.State.Audit.OpenEntry(entry.Data)),
        }),

        // GetCapability is the only call without arguments that a cutover sends.
        (Hold.Fanout, PeerMessage.Request request) => request.Body is [],
        (Hold.Request or Hold.Reply, PeerMessage.Request request) => IsRegistration(request.Body),
        _ => false,
    };

    private bool IsRegistration(byte[] request)
    {
        try
        {
            return RegisterEncryptionWriterRequest.Parser.ParseFrom(request) is { DekId: > 0, Writers: [var writer] }
                && writer.FullNodeId == step.Subject.FullId;
        }
        catch (InvalidProtocolBufferException)
        {
            return false;
        }
    }
}
