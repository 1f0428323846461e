using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Instrumenting;

/// <summary>Instruments a module that is built as elastickv is: with a script, an overlay and a local module.</summary>
[Category("Slow")]
internal sealed class OwnBuildTests
{
    /// <summary>The script patches a cached module through a link in a temporary folder.</summary>
    private const string Module = """
        mkdir -p source/raft cache/wal@v1.0.0; cd source
        printf 'module kv\ngo 1.21\nrequire (\nx.test/raft v1.0.0\nx.test/wal v1.0.0\n)\n' >go.mod
        echo 'replace x.test/raft => ./raft' >>go.mod
        echo 'module x.test/raft' >raft/go.mod
        echo 'module x.test/wal' >../cache/wal@v1.0.0/go.mod
        code() { printf 'package %s\nfunc Name() string { return "%s" }\n' "$1" "$2" >"$3"; }
        code raft plain raft/raft.go; code raft patched raft.txt
        code wal plain ../cache/wal@v1.0.0/wal.go; code wal observed wal.txt
        echo 'package main; import ("x.test/raft"; "x.test/wal")' >main.go
        echo 'func main() { print(raft.Name(), wal.Name()) }' >>main.go
        cat >go.sh <<'END'
        work=$(mktemp -d -p ..); work=$(realpath "$work"); cp go.mod "$work"; ln -s "$GOMODCACHE/wal@v1.0.0" "$work/wal"
        go mod edit -modfile="$work/go.mod" -replace="x.test/wal=$work/wal"
        echo "{\"Replace\": {\"raft/raft.go\": \"raft.txt\", \"$work/wal/wal.go\": \"wal.txt\"}}" >"$work/o.json"
        if [ "$WAY" = flag ]; then set -- -overlay "$work/o.json" "$@"; else export GOFLAGS=-overlay=$work/o.json; fi
        go build -modfile="$work/go.mod" "$@"
        END
        """;

    [Test]
    public async Task The_build_keeps_its_overlay_gives_a_local_module_points_and_can_be_repeated()
    {
        using var folder = new TestFolder();
        if ((await Checkout.RunAsync("sh", "-c", "command -v go")).Code != 0)
            Assert.Ignore("There is no go on the PATH");
        await Checkout.RunAsync("env", "-C", folder.Path, "bash", "-euc", Module);

        var (first, second) = (await BuildAsync("flag", "bash go.sh"), await BuildAsync("variable", "bash go.sh"));

        Assert.That((first.Code, second.Code), Is.EqualTo((0, 0)), first.Output + first.Error + second.Error);
        Assert.That((await Checkout.RunAsync(folder.At("flag"))).Output, Is.EqualTo("patchedobserved"));
        var (_, rows) =
            await Checkout.RunAsync("env", $"{PointProtocol.Variable}={PointProtocol.PrintTable}", folder.At("flag"));
        Assert.That(
            new PointTable(rows).Points.Select(point => point.Site.File).Distinct(),
            Is.EqualTo(["main.go", "raft/raft.go"]));
        Assert.That((await Checkout.RunAsync("cmp", folder.At("flag"), folder.At("variable"))).Code, Is.Zero);
        (await BuildAsync("none", "true")).IsBadInput("added no points");

        Task<CommandLineRun> BuildAsync(string way, string command) => CommandLineRun.OfAsync(
            "instrument", "--source", folder.At("source"), "--output", folder.At(way), "--build-command", command,
            $"--go-env=WAY={way}", $"--go-env=GOMODCACHE={folder.At("cache")}", "--go-env=GOPROXY=off");
    }
}
