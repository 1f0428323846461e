using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Sends a request file's rows to a cluster with the file's setup, started on first use.</summary>
internal sealed class RequestHost : IAsyncDisposable
{
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(40), ExitTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly RequestFile _file;
    private readonly RoutedTwin _data;
    private readonly AdminTwin _admin;
    private IReadOnlyList<INode> _nodes = [];
    private RequestSender? _sender;
    private ReplyFilter? _filter;

    public RequestHost(RequestFile file, RunSubject build, PlanSettings settings, string folder)
    {
        settings = file.Settings.Aggregate(settings, SettingTable.Add) with
        {
            Unencrypted = !file.IsEncrypted && !file.IsAdmin,
            Groups = file.Groups ?? settings.Groups,
            KekService = file.KekService ?? settings.KekService,
            NodeArgs = [.. file.NodeArguments, .. settings.NodeArgs],
            SnapshotCount = file.SnapshotCount,
        };
        (_file, _data) = (file, new RoutedTwin(build, settings, folder));
        _admin = new AdminTwin(build, settings, Path.Combine(folder, "admin"));
    }

    /// <summary>The life that the last admin row has extended, and the outcome of its last step.</summary>
    public (Life? Life, LifeOutcome? Outcome) LastStep => (_admin.Life, _admin.Outcome);

    /// <exception cref="ClusterException">The cluster does not start.</exception>
    public async Task<RowReply> SendAsync(RequestRow row, string space, CancellationToken stop)
    {
        var request = row.Sides[0][0];
        if (row.Protocol != RequestTable.Admin)
        {
            _sender ??= await ConnectAsync(stop);
            _admin.MarkWritten();
            return _sender is null
                ? new(row, [[Reply.CreateLost(request, "every node is down")]])
                : await _sender.SendAsync(row, space, stop);
        }

        if (!AdminRow.IsCall(request))
            await DisconnectAsync();
        if (request.Operation == AdminRow.Start || _filter is null)
            _filter = new ReplyFilter(row.Table, space, "localhost");
        var replies = await _admin.SendRowAsync(request, space, _filter, stop);
        _nodes = _admin.Watched;
        return replies is [{ Loss: { } reason, Sent.Operation: AdminRow.Start }]
            ? throw new ClusterException(reason)
            : new(row, [replies]);
    }

    /// <summary>Describes an unexpected node exit; null if there is none.</summary>
    /// <param name="waits">Whether to wait for an exit, which is seen only after connections close.</param>
    public async Task<NodeError?> FindExitAsync(bool waits, CancellationToken stop)
    {
        for (var waited = TimeSpan.Zero; waits && Find() is null && waited < ExitTimeout; waited += Poll)
            await Task.Delay(Poll, TimeProvider.System, stop);
        if (Find() is not { LastExit: { } exit } ended)
            return null;
        ActiveTrial.Current.Judge([ended]);
        var panic = exit.Output.FirstOrDefault(line => line.StartsWith("panic:", StringComparison.Ordinal));
        var error = ExitWatcher.FindExit([ended]) ?? ExitWatcher.ReadError(exit);
        return error with { Text = $"{ended.Id}, exit code {exit.ExitCode}: {panic ?? error.Text}" };

        INode? Find() => _nodes.FirstOrDefault(node => node.State != NodeState.Running && node.LastExit is not null);
    }

    /// <summary>Closes the connections, so that the next row meets no open transaction or subscription.</summary>
    public async Task DisconnectAsync()
    {
        if (_sender is not null)
            await _sender.DisposeAsync();
        _sender = null;
    }

    public async ValueTask DisposeAsync()
    {
        await DisconnectAsync();
        await _admin.DiscardAsync();
        await _data.DisposeAsync();
    }

    private async Task<RequestSender?> ConnectAsync(CancellationToken stop)
    {
        if (_file.IsAdmin)
            return _nodes is [var first, ..] ? new(first, TimeProvider.System) : null;
        var cluster = _file.Route == Route.Direct
            ? await _data.Direct.OpenAsync(stop)
            : await _data.OpenAsync(_file.Route with { Groups = _file.Groups ?? _file.Route.Groups }, stop);
        for (var group = 2; group <= cluster.Groups; group++)
            await new ClusterControl(cluster, TimeProvider.System).ForGroup(group).FindLeaderAsync(LeaderTimeout, stop);
        _nodes = cluster.Nodes;
        return new(_nodes[^1], TimeProvider.System) { CatchUp = new ScriptedCluster(cluster).ReplicateAsync };
    }
}
