using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>The work for which nodes are started. It writes their starts and exits to the command's journal.</summary>
/// <remarks>
/// The trial flows with the asynchronous calls, and the command itself is the outermost. A trial judges nothing unless
/// it says so, so code that forgets a node's crash cannot pass.
/// </remarks>
internal sealed class ActiveTrial : IDisposable
{
    private static readonly AsyncLocal<ActiveTrial?> Ambient = new();

    private readonly ActiveTrial? _outer = Ambient.Value;
    private readonly ConcurrentDictionary<string, bool> _exits = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _judged = new(StringComparer.Ordinal);
    private readonly string _name;
    private readonly string? _folder;
    private readonly bool _tests;
    private readonly int _number;
    private bool _isDone;

    private ActiveTrial(CommandJournal journal, string name, bool tests, string? folder)
    {
        (Journal, _name, _tests, _folder, _number) = (journal, name, tests, folder, journal.NumberTrial());
        journal.Add(new JournalRecord.TrialBegan(_number, name, folder));
    }

    /// <summary>Outside a command, it is one whose journal nobody reads.</summary>
    public static ActiveTrial Current => Ambient.Value ?? new(new([]), "no command", tests: false, folder: null);

    public CommandJournal Journal { get; }

    public static ActiveTrial BeginCommand(CommandJournal journal) =>
        Ambient.Value = new(journal, "the command", tests: false, folder: null);

    /// <summary>Begins work in which no node may exit, such as a probe.</summary>
    public static ActiveTrial BeginQuiet(string name) =>
        Ambient.Value = new(Current.Journal, name, tests: false, folder: null);

    /// <summary>Begins a test, whose steps may make nodes exit.</summary>
    /// <param name="folder">The folder of a run; null for lives and requests.</param>
    public static ActiveTrial BeginTest(string name, string? folder = null) =>
        Ambient.Value = new(Current.Journal, name, tests: true, folder);

    /// <summary>Records each start and exit of a cluster's nodes, and returns the cluster.</summary>
    public ICluster Watch(ICluster cluster, bool isBase)
    {
        foreach (var node in cluster.Nodes)
        {
            node.OnStart(() =>
            {
                Journal.Add(new JournalRecord.NodeBegan(_number, node.Id, isBase));
                return exit => Record(node.Id, exit, isBase);
            });
        }

        return cluster;
    }

    /// <summary>Records harm on which something has yet to rule.</summary>
    public void See(string key, string text, bool isBase = false, string? folder = null) => Journal.Add(
        new JournalRecord.Sighting(SightingKind.Harm, key, text, _name) { IsBase = isBase, Folder = folder });

    /// <summary>Notes that the trial's result will take account of a sighting.</summary>
    public void Judge(string key) => _judged[key] = true;

    /// <summary>Notes that the trial's result will take account of the last exits of these nodes.</summary>
    public void Judge(IEnumerable<INode> nodes)
    {
        foreach (var error in nodes.Select(node => node.LastExit).OfType<NodeExit>().Select(ReadError))
        {
            if (error is not null)
                Judge(error.Signature);
        }
    }

    /// <summary>Says that the trial has its result, and that this is reported.</summary>
    public void Finish() => _isDone = true;

    /// <summary>A script judges each exit with its step, so even a cut one has done that. A run does it last.</summary>
    public void Dispose()
    {
        var exits = _tests && (_isDone || _folder is null) ? _exits.Keys : [];
        Journal.Add(new JournalRecord.TrialEnded(_number, _isDone, [.. exits, .. _isDone ? _judged.Keys : []]));
        Ambient.Value = _outer;
    }

    /// <summary>Returns null if the node was asked to end, and did not crash on its way.</summary>
    private static NodeError? ReadError(NodeExit exit) => exit switch
    {
        { Requested: false } => NodeStops.ReadError(exit.ExitCode, exit.Output, exit.LastLine ?? ""),
        { ExitCode: 0 } => null,
        _ => FatalReports.Parse(exit.Output).LastOrDefault(error => error is { IsCrash: true, IsRace: false }),
    };

    private void Record(string node, NodeExit exit, bool isBase)
    {
        Journal.Add(new JournalRecord.NodeEnded(_number, node, isBase, exit.ExitCode, exit.Requested));
        if (ReadError(exit) is not { } error)
            return;
        if (!error.IsCrash)
            _exits[error.Signature] = true;
        var text = error.ShortText is "" ? $"exit code {exit.ExitCode}" : error.ShortText;
        Journal.Add(new JournalRecord.Sighting(
            error.IsCrash ? SightingKind.Crash : SightingKind.Exit, error.Signature, text, _name)
        {
            Trial = _number,
            IsBase = isBase,
            IsUnprovoked = !_tests,
            Folder = _folder,
            Evidence = error.Frames,
        });
    }
}
