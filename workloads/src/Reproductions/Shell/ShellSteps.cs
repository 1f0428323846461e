using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;
using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;

namespace Elastickv.Jepsen.Workloads.Reproductions.Shell;

/// <summary>Writes the commands for cluster steps, as <see cref="StepInterpreter"/> would take them.</summary>
internal sealed class ShellSteps(ShellScript script)
{
    /// <summary>A value has these words if it must be encrypted in the store, or in the log.</summary>
    private const string StoreSecret = "store-secret", LogSecret = "log-secret";

    private readonly ShellFiles _files = new(script);
    private readonly List<(string Key, string Value)> _written = [];
    private string[] _lastChange = [];
    private StartChange _flags = new();
    private (bool Storage, bool Raft) _cutovers;
    private uint _lastKey = 2;
    private bool _hasRestartedWithKeys;

    private int Subject => script.Shape.Nodes;

    private IEnumerable<int> Nodes => Enumerable.Range(1, script.Shape.Nodes);

    /// <summary>Starts voters of which n1 leads every group.</summary>
    public void Found()
    {
        script.Add(Nodes.Select(node => $"start {node}"));
        if (Subject > 1)
            script.Add(Enumerable.Range(1, script.Shape.Groups).Select(group => $"await lead 1 {group}"));
        script.Add("await settled 1");
    }

    /// <param name="isCopied">Whether a later step puts back the files as they are after this one.</param>
    public void Take(Life life, bool isCopied)
    {
        if (life.Depth == 0)
        {
            Found();
            if (life.World == Life.Pair)
                script.Add($"await {ToolCommands.AddLearner(Address(1), "n2", Address(2))}");
        }
        else if (!TryTake(life.Step.Action, life))
        {
            script.LeaveToReader($"{life.Step.Meaning} {life.From}".TrimEnd());
        }

        if (life is { IsWritten: true, IsStopped: false })
        {
            var value = $"value-{life.Depth}" + (_cutovers.Storage ? $":{StoreSecret}" : "")
                + (_cutovers.Raft ? $":{LogSecret}" : "");
            _written.Add(($"s.{life.Depth}", value));
            script.Add($"timeout 10 {RunRedis(1)} SET {_written[^1].Key} {value}");
        }

        if (isCopied)
            _files.Copy($"step{life.Depth}");
    }

    /// <summary>Returns false, and adds nothing, if the step has no plain command.</summary>
    public bool TryTake(ClusterStep action, Life? life = null)
    {
        switch (action)
        {
            case Rollout rollout:
                foreach (var name in rollout.Actions.Remove(RolloutAction.ConfirmCapability))
                    Call(LifeSteps.Find(name.Replace("-envelope", "", StringComparison.Ordinal)).Call!);
                break;
            case KeyCall
            {
                Verb: KeyVerb.Bootstrap or KeyVerb.EnableStorage or KeyVerb.EnableRaft or KeyVerb.RotateStorage
                    or KeyVerb.RotateRaft,
                Size: null, RaftSize: null, Edges: null, OtherWriters: 0,
            } call:
                Call(call);
                break;
            case ClusterStep.Repeat { Verb: null, TakesNewId: false } when _lastChange is not []:
                script.RunAdmin(1, 1, _lastChange);
                break;
            case Transfer transfer:
                script.Add($"await lead {transfer.Node} {transfer.Group}");
                break;
            case Bounce bounce when bounce.Change is null || HasPlainFlags(bounce.Change):
                script.Add($"stop {bounce.Node}");
                script.Add(bounce.Wipes ? [$"rm -r n{bounce.Node}"] : (string[])[]);
                if (bounce.Change is { } change)
                    script.Add(Start(bounce.Node, change), $"await settled {bounce.Node}");
                break;
            case Restart { AddsGroup: false } start when life is not null && HasPlainFlags(start.Change):
                Restart(start, life);
                break;
            case Join { IsMisnamed: false } join:
                _flags = new() { Joins = true, Id = KeyCall.ResolveNode(join.Id ?? "n2") };
                script.Add(
                    "stop 2",
                    ToolCommands.Remove(Address(1), "n2"),
                    "rm -r n2",
                    Start(2, _flags),
                    "sleep 2",
                    ToolCommands.AddLearner(Address(1), _flags.Id, Address(2)),
                    "await settled 2");
                break;
            case Damage damage when life is not null:
                _files.Edit(damage.Edit, life);
                break;
            case Stop or KillFollower:
                script.Add(Nodes.Where(node => action is Stop || node == Subject).Select(node => $"stop {node}"));
                break;
            case Snapshot:
                script.Add($"{RunRedis(1)} -r {Compactions.SnapshotCount} SET s.filler 1 | tail -n 1", "sleep 2");
                break;
            default:
                return action is Idle;
        }

        return true;
    }

    /// <summary>Prints which nodes run, what reads return, and where there is cleartext.</summary>
    public void Report()
    {
        script.Add("report");
        if (_hasRestartedWithKeys)
            script.Add($"echo \"Storage epoch: $({AskEpoch(Subject, isRaft: false)})\" # A restart must raise it.");
        script.Add(_written.Select(one => $"timeout 10 {RunRedis(Subject)} GET {one.Key} # Written: {one.Value}"));
        foreach (var (secret, folder) in new[] { (StoreSecret, DataPaths.Store), (LogSecret, DataPaths.Wal) })
        {
            if (_written.Exists(one => one.Value.Contains(secret, StringComparison.Ordinal)))
                script.Add($"grep -rl {secret} n?/{ShellNodes.Data} | grep /{folder}/ | sed 's/^/Cleartext in /'");
        }
    }

    private static string Address(int node) => ShellNodes.Address(node, 1);

    private static string RunRedis(int node) => $"redis-cli -p {ShellNodes.Port(node, ShellNodes.Redis)}";

    private static string AskEpoch(int node, bool isRaft) =>
        $"jq '{ToolCommands.FindEpoch(isRaft)}' n{node}/{ShellNodes.Sidecar}";

    private static bool HasPlainFlags(StartChange change) => change is { Keks: null, MaxFileSize: null }
        && change.Assignment?.StartsWith(Flags.KekFile, StringComparison.Ordinal) != true
        && change.Without.All(flag => flag is Flags.Enabled or Flags.KekFile or Flags.SidecarPath);

    private void Call(KeyCall call)
    {
        var who = KeyCall.ResolveNode(call.Who ?? "n1");
        var node = ulong.TryParse(who, out var number) ? number : FullNodeId.Of(who);
        var epoch = call.Epoch is null && _hasRestartedWithKeys && call.Verb != KeyVerb.Bootstrap
            ? ReadEpoch(call.IsOfRaft)
            : $"{call.Epoch ?? 0}";
        var members = call.Who is null
            ? Nodes.Select(one => FullNodeId.Of(one == Subject ? _flags.Id ?? $"n{one}" : $"n{one}"))
            : [node];
        var command = call switch
        {
            { Verb: KeyVerb.Bootstrap } => ToolCommands.Bootstrap(
                UseKey(call.Key ?? 1, call.Dek),
                UseKey(call.RaftKey ?? 2, call.RaftDek),
                members.Select(id => ToolCommands.Writer($"{id}", epoch))),
            { IsCutover: true } => ToolCommands.Enable(call.IsOfRaft, node, epoch),
            _ => ToolCommands.Rotate(call.IsOfRaft, UseKey(call.Key ?? ++_lastKey, call.Dek), node, epoch),
        };
        script.RunAdmin(1, call.Group, command);
        script.Add($"sleep {(call.AwaitsTimers ? (int)Math.Ceiling(StepContext.TimerPeriod.TotalSeconds) : 1)}");
        _lastChange = call.IsCutover ? _lastChange : command;
        _cutovers.Storage |= call.Verb == KeyVerb.EnableStorage;
        _cutovers.Raft |= call.Verb == KeyVerb.EnableRaft;

        (uint, string) UseKey(uint id, uint? bytes) => (id, script.UseKey($"{bytes ?? id}"));
    }

    private string ReadEpoch(bool isRaft)
    {
        script.Add($"epoch=$({AskEpoch(1, isRaft)})");
        return ShellScript.Expand("epoch");
    }

    private void Restart(Restart start, Life life)
    {
        script.Add(life.Parent!.IsStopped ? [] : Nodes.Select(node => $"stop {node}"));
        if (start.Repairs)
            _files.Repair();
        if (start.Edit is { } edit)
            _files.Edit(edit, life);
        var hasNoLog = life.From is null && start.Edit?.Parts.Contains("log") == true;
        if (!start.Retries)
            _flags = start.Change with { Id = _flags.Id, Joins = life.IsPair && (hasNoLog || _flags.Id is not null) };
        script.Add(Start(Subject, _flags));
        if (!start.IsAlone)
            script.Add(Nodes.SkipLast(1).Select(node => $"start {node}"));
        script.Add(start.IsAlone ? "sleep 3" : $"await settled {Subject}");
        if (life.HasVoters && !start.IsAlone)
            script.Add("await lead 1 1");
    }

    /// <summary>A later flag overrides an earlier one, and an empty value is the default.</summary>
    private string Start(int node, StartChange change)
    {
        _hasRestartedWithKeys |= _lastChange is not [];
        var members = Nodes.Select(one =>
            $"{(one == node ? change.Id : null) ?? $"n{one}"}={ShellScript.Mark(Address(one))}");
        string[] joining =
        [
            $"--{Flags.Bootstrap}=false", $"--{Flags.BootstrapMembers}=", $"--{Flags.JoinAsLearner}",
            $"--{Flags.JoinMembers}={string.Join(',', members)}",
        ];
        ImmutableArray<string> usual = [$"--{Flags.SidecarPath}", $"n{node}/{ShellNodes.Sidecar}"];
        return ShellScript.Join(
        [
            "start", $"{node}",
            .. change.Without.Select(flag => $"--{flag}={(flag == Flags.Enabled ? "false" : "")}"),
            .. change.Id is { } id ? [$"--{Flags.Id}={id}"] : (string[])[],
            .. change.Joins ? joining : [],
            .. (change with { Without = [], Joins = false }).Apply(usual).Skip(usual.Length),
        ]);
    }
}
