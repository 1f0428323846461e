using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Audits;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Parses the options of <c>audit</c> into an <see cref="AuditRequest"/>.</summary>
internal sealed class AuditOptions
{
    private readonly Option<string[]> _disks = new("--disk")
    {
        Description =
            "NODE=PATH, repeatable: the files copied from one node, or a backup. NODE is its raft id, or CLUSTER/ID "
                + "for the disks of several clusters. PATH is a folder, a .tar, .tar.gz, .tar.xz or .tar.zst of one, "
                + "or a single file such as a log or a snapshot. If the data and the sidecar are in different "
                + "folders, pass both for that node. A second copy of the same parts counts as a later capture, so "
                + "pass captures oldest first.",
        HelpName = "NODE=PATH",
    };

    private readonly Option<string[]> _processes = new("--pid")
    {
        Description =
            "NODE=PID: the node is still running as this local process. Files that it has deleted but holds open are "
                + "read too.",
        HelpName = "NODE=PID",
    };

    private readonly Option<string?> _kek = new("--kek")
    {
        Description = "The nodes' --kekFile: 32 raw bytes. Keep it outside the audited folders.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _kekUri = new("--kek-uri")
    {
        Description = "The nodes' --kekUri, in place of --kek. The data keys are unwrapped through that service, with the address and "
            + "credentials in the same variables as the nodes take.",
        HelpName = "URI",
    };

    private readonly Option<string?> _canaries = new("--canaries")
    {
        Description =
            "The values to search for in every encoding, as populate saves them. JSON lines such as "
                + "{\"phase\":\"phase1\",\"key\":\"k\",\"value\":\"<base64>\",\"acked\":true}, optionally gzipped, as "
                + "in a stored run's canaries.jsonl. It must have every value of each key that it names, unless "
                + "--partial-canaries is given. Without it, disks are searched only for encryption keys.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _partial = new("--partial-canaries")
    {
        Description = "--canaries is only a sample: its values are searched for, and rows are not compared with them.",
    };

    private readonly Option<string?> _timeline = new("--phase-timeline")
    {
        Description =
            "The phases in the order in which they were reached: a stored run's timeline.jsonl, or one name per line. "
                + "[default: inferred from the disks]",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _sidecars = new("--sidecar")
    {
        Description =
            "NODE=PATH: the path of the node's sidecar within its disk, such as encryption/keys.json. Needed only if "
                + "several files could be the sidecar. [default: the topmost keys.json in a folder named encryption]",
        HelpName = "NODE=PATH",
    };

    private readonly Option<bool> _logs = new("--logs-out-of-scope")
    {
        Description =
            "Count values found in process output (logs, core and heap dumps), but do not report them as violations. "
                + "Upstream promises nothing about these files, but anyone who obtains the disk can read them.",
    };

    private readonly Option<int?> _unpacked = new("--max-unpacked")
    {
        Description =
            "Refuse an archive that unpacks to more megabytes. [default: 8192 for xz and zstd, otherwise 65536]",
        HelpName = "MB",
    };

    private readonly Option<bool> _json = new("--json") { Description = "Print the report as JSON." };

    private readonly LimitOptions _limits = new(defaultSeconds: null, defaultMegabytes: null);

    public Argument<string?> Folder { get; } = new("folder")
    {
        Description = "A folder below which the data folders and sidecars of stopped nodes are found. --disk adds "
            + "other files, such as logs, or names each disk instead.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    public IEnumerable<Option> All =>
    [
        _disks, _kek, _kekUri, _canaries, _partial, _timeline, _processes, _sidecars, _logs,
        _limits.Timeout, _limits.Memory, _unpacked, _json,
    ];

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public AuditRequest Read(ParseResult parsed) => new()
    {
        Folder = parsed.GetValue(Folder) ?? (parsed.GetValue(_disks) is [_, ..]
            ? null
            : throw new BadInputException("no disk is named: give the folder of the nodes, or --disk NODE=PATH.")),
        Disks = [.. (parsed.GetValue(_disks) ?? []).Select(text => NodePath.Parse(_disks.Name, text))],
        Processes = [.. (parsed.GetValue(_processes) ?? []).Select(text => NodePath.Parse(_processes.Name, text))],
        Sidecars = [.. (parsed.GetValue(_sidecars) ?? []).Select(text => NodePath.Parse(_sidecars.Name, text))],
        OutputIsInScope = !parsed.GetValue(_logs),
        Kek = (parsed.GetValue(_kek), parsed.GetValue(_kekUri)) switch
        {
            (null, null) => throw new BadInputException("--kek is required: name the KEK file, or give --kek-uri."),
            ({ }, { }) => throw new BadInputException("--kek and --kek-uri exclude each other: give one of them."),
            var (file, uri) => file ?? uri!,
        },
        KeyService = parsed.GetValue(_kekUri) is { } service
            ? KeyServiceClient.Open(service, Environment.GetEnvironmentVariable)
            : null,
        Canaries = parsed.GetValue(_canaries),
        HasPartialCanaries = parsed.GetValue(_partial),
        Timeline = parsed.GetValue(_timeline),
        Json = parsed.GetValue(_json),
        Timeout = _limits.ReadTimeout(parsed),
        UnpackedBytes = parsed.GetValue(_unpacked) switch
        {
            <= 0 => throw new BadInputException("--max-unpacked must be positive: pass a size in megabytes."),
            var megabytes => (long?)megabytes << 20,
        },
        MemoryBytes = _limits.ReadMemory(parsed),
    };
}
