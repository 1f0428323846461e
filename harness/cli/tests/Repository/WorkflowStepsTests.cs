using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>
/// Runs the steps of the workflow of <c>init</c> in order, each job in a fresh checkout. The suite is the real one, with
/// a campaign of one run. Only the Go build is replaced, by a copy of the commit's script for a node with a bug.
/// </summary>
[Category("Slow")]
internal sealed class WorkflowStepsTests
{
    private const string Jobs = """
        top=$PWD; mkdir -p origin suite/bin cache uploads
        cat >suite/bin/elastickv-jepsen <<'END'
        #!/bin/sh
        [ "$1" != instrument ] || exec install -D "${2#*=}/node" "${3#*=}"
        exec "$SUITE" "$@"
        END
        chmod +x suite/bin/elastickv-jepsen
        cd origin; git init -q
        printf '#!/bin/sh\nELASTICKV_DEFECT=values-in-journal exec "%s" "$@"\n' "$NODE" >node
        echo '{"parts": [{"scenarios": ["short.json"]}]}' >campaign.json
        echo '{"version": 1, "settings": {"nodes": 1}, "steps": [{"rollout-to": "enable-raft-envelope"}]}' >short.json
        commit() { git add .; git -c user.name=Test -c user.email=test@example.org commit -q --no-gpg-sign -m Change; }
        output() { sed -n "s/^$1=//p" "$GITHUB_OUTPUT"; }
        begin() {
            export RUNNER_TEMP=$top/$1 GITHUB_OUTPUT=$top/$1/outputs
            git clone -q --depth 2 "file://$top/origin" "$RUNNER_TEMP/work"; cd "$RUNNER_TEMP/work"
            git checkout -q --detach; ln -s "$top/suite" ../elastickv-jepsen
        }
        shard() (
            begin "$1-$2"; against=self
            [ "$1" = main ] || { FOLDER=. "$STEPS/base"; against=$(output folder); }
            mkdir jepsen-store; cp -R "$top/cache" jepsen-store/base-results
            INPUT_INSTRUMENT=. INPUT_AGAINST=$against "$STEPS/instrument"
            test -z "$(git status --porcelain)"
            [ "$1" = main ] || against=$(output against)
            INPUT_CAMPAIGN=campaign.json INPUT_BINARY=$(output binary) INPUT_AGAINST=$against INPUT_SHARD=$2/3 \
                INPUT_SEPARATE=true INPUT_FAIL_ON_VERDICT=false "$STEPS/run"
            INPUT_ARTIFACT=shard-$2 "$STEPS/collect"
            cp -R jepsen-store/base-results/. "$top/cache"; cp ../jepsen-upload/* "$top/uploads"
        )
        verdict() (begin "$1"; cp -R "$top/uploads" ../jepsen-shards; INPUT_MERGE='shard-*' "$STEPS/run")

        commit; shard main 1
        echo '#next'; echo '# changed' >>node; commit; shard pull 1; shard pull 2
        echo '#next'; verdict early || echo "exit $?"
        shard pull 3; verdict whole
        """;

    [Test]
    [Category("Nightly")]
    public async Task The_main_branch_fills_the_cache_and_a_pull_request_does_not_run_the_base_again()
    {
        using var folder = new TestFolder();

        var (code, output) = await Checkout.RunAsync(
            "env", "-C", folder.Path, $"SUITE={BuiltPrograms.Suite}", $"NODE={BuiltPrograms.Node}",
            $"STEPS={Checkout.Root}/.github/action", "bash", "-euc", Jobs);

        Assert.That(code, Is.Zero, output);
        var parts = output.Split("#next");
        Assert.That(parts[0], Does.Contain("base, run 2 begins"));
        Assert.That(parts[1], Does.Contain("base, run 2 … (stored result)").And.Not.Match("base, run [12] begins"));
        Assert.That(parts[2], Does.Contain("shard 3/3 is missing").And.Contain("exit 2"));
    }
}
