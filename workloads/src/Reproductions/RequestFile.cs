using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>A parsed <c>repro</c> file: requests with their expected replies. See docs/requests.md.</summary>
internal sealed class RequestFile
{
    private const int MaxRounds = 10_000, MaxSnapshotCount = 200_000;

    private int? _rounds;

    private RequestFile(string source) => Source = source;

    public string Source { get; }

    /// <summary>The number of times the requests are run, each time in a fresh namespace.</summary>
    public int Rounds => _rounds ?? (IsAdmin ? 1 : 50);

    public int? Groups { get; private set; }

    /// <summary>The log entries between snapshots. The default is too high to be reached.</summary>
    public int SnapshotCount { get; private set; } = MaxSnapshotCount;

    public bool TakesSnapshots => SnapshotCount < MaxSnapshotCount;

    public Route Route { get; private set; } = Route.Direct;

    /// <summary>The key service that holds the KEK; null to leave that to the command.</summary>
    public KeyServiceKind? KekService { get; private set; }

    public bool IsEncrypted { get; private set; }

    /// <summary>Whether the file has admin requests, in which case each round starts its own cluster.</summary>
    public bool IsAdmin { get; private set; }

    /// <summary>Whether rounds reuse the same keys, because no request contains <c>${ns}</c>.</summary>
    public bool SharesNames { get; private set; }

    public List<string> NodeArguments { get; } = [];

    /// <summary>The names of optional settings for every node.</summary>
    public List<string> Settings { get; } = [];

    public List<RequestRow> Rows { get; } = [];

    /// <summary>Parser warnings about modifiers that have no effect, each with its file and line.</summary>
    public List<string> Warnings { get; } = [];

    public static bool IsPath(string name) => name.EndsWith(".txt", StringComparison.OrdinalIgnoreCase);

    /// <exception cref="MalformedInputException">A line is wrong, or none has an expected reply.</exception>
    public static RequestFile Parse(string text, string source)
    {
        var (file, reader) = (new RequestFile(source), new TableReader());
        file.Rows.AddRange(reader.ReadReproduction(source, text, file.TakeSetting));
        file.Warnings.AddRange(reader.Warnings);
        if (!file.Rows.Exists(row => row.Right.Count > 0))
            throw new MalformedInputException(source, 0, "no reply is checked: end a row with => and its reply");
        if (file.Rows.Find(row => row.Protocol == RequestTable.Admin) is { } admin)
            file.BeginWithStart(admin.Table);
        file.SharesNames =
            !file.IsAdmin && !file.DrawRound(1).Exists(row => row.Text.Contains("${ns}", StringComparison.Ordinal));
        return file;
    }

    /// <summary>Returns the file's requests with their variables filled in for the given repetition.</summary>
    public List<RequestRow> DrawRound(int round)
    {
        var draws = Rows.Select(row => row.Table).Distinct()
            .ToDictionary(table => table, table => new RequestDraw(table, new SeededRandom((ulong)round)));
        return Rows.ConvertAll(row => row.Draw(draws[row.Table]));
    }

    /// <summary>Formats the request file's first repetition as it would be sent, one line per command.</summary>
    public IEnumerable<string> ListSent()
    {
        var (rows, count) = (DrawRound(1), 0);
        foreach (var (at, row) in rows.Index())
        {
            count++;
            if (rows.ElementAtOrDefault(at + 1) is { } next && (next.Text, next.Expected) == (row.Text, row.Expected))
                continue;
            foreach (var line in ListSent(row))
                yield return line;
            if (count > 1)
                yield return $"  sent {count} times";
            count = 0;
        }
    }

    private static IEnumerable<string> ListSent(RequestRow row) =>
        from line in row.Sides.SelectMany(side =>
                PasteText.Format(new RequestSequence(row.Table, [.. side.Select(one => one with { Connection = 0 })]))
                    .Select(sent => row.Sides.Count > 1 || side[0].Connection > 0
                        ? $"connection {side[0].Connection + 1}: {sent}"
                        : sent))
            .Concat(row.Right.Take(1).Select(_ => $"  expected: {row.Expected}"))
        select TwinDifference.Shorten(RequestRow.Fill(line, Placeholders.ShownNamespace));

    private void BeginWithStart(RequestTable table)
    {
        IsAdmin = true;
        if (IsEncrypted || Groups is not null || Route != Route.Direct)
        {
            throw new MalformedInputException(
                Source, 0, "admin rows make their own cluster: use START and ROLLOUT, not groups, route or encrypted");
        }

        if (Rows[0].Sides[0][0].Operation != AdminRow.Start || Rows[0].Table != table)
            Rows.Insert(0, new(table, $"{AdminRow.Start} 1 1", [[new Request(AdminRow.Start, "1 1")]]));
        try
        {
            _ = Rows.Where(row => row.Protocol == RequestTable.Admin).Select(row => row.Sides[0][0])
                .Aggregate(default(Life), AdminRow.Continue);
        }
        catch (FormatException error)
        {
            throw new MalformedInputException(Source, 0, error.Message, error);
        }
    }

    private bool TakeSetting(string keyword, string text)
    {
        switch (keyword)
        {
            case "rounds":
                _rounds = RowReader.ParseNumber(keyword, text, MaxRounds);
                return true;
            case "groups":
                Groups = RowReader.ParseNumber(keyword, text, ShardLayout.MaxGroups);
                return true;
            case "snapshot-count":
                SnapshotCount = RowReader.ParseNumber(keyword, text, MaxSnapshotCount);
                return true;
            case "route":
                Route = Route.Parse(text);
                return true;
            case "node-arg":
                NodeArguments.Add(text);
                return true;
            case "kek-service":
                KekService = text is "transit"
                    ? KeyServiceKind.Transit
                    : throw new FormatException("a file can name only the built-in service: write kek-service transit");
                return true;
            case "setting":
                Settings.Add(text);
                return true;
            case "encrypted" when text is "":
                IsEncrypted = true;
                return true;
            default:
                return false;
        }
    }
}
