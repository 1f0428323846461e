using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>
/// Runs the steps of the nightly of <c>init</c> for several nights, each job in a fresh checkout. A build is a list of
/// bugs. The real suite checks the campaign's options, and a script stands in for its runs: the night fails if the new
/// build has a bug that the last good one lacks.
/// </summary>
[Category("Slow")]
internal sealed class NightlyStepsTests
{
    private const string Jobs = """
        top=$PWD; mkdir -p origin suite/bin
        cat >suite/bin/elastickv-jepsen <<'END'
        #!/bin/bash
        case $1 in
        instrument) install -D "${2#*=}/bugs" "${3#*=}" ;;
        campaign)
            "$SUITE" "$@" --dry-run >/dev/null || exit
            for word; do case $word in
                --node-binary=*) new=${word#*=} ;;
                --last-good=*) old=${word#*=} ;;
                --against-commit=*) printf 'since %s: ' "$(git log -1 --format=%s "${word#*=}")" ;;
            esac; done
            mkdir -p jepsen-store; ! grep -vxFf "$old" "$new" >jepsen-store/regressions ;;
        merge) mkdir jepsen-merged; echo '{}' >jepsen-merged/verdict.json; ! grep -rq --include=regressions . "$2" ;;
        esac
        END
        chmod +x suite/bin/elastickv-jepsen
        export GIT_AUTHOR_NAME=Test GIT_AUTHOR_EMAIL=test@example.org
        export GIT_COMMITTER_NAME=Test GIT_COMMITTER_EMAIL=test@example.org
        commit() { git add .; git commit -q --allow-empty --no-gpg-sign -m "$1"; }
        output() { sed -n "s/^$1=//p" "$GITHUB_OUTPUT" | tail -1; }
        begin() {
            RUNNER_TEMP=$(mktemp -d -p "$top"); export RUNNER_TEMP GITHUB_OUTPUT=$RUNNER_TEMP/outputs
            git clone -q "file://$top/origin" "$RUNNER_TEMP/work"; cd "$RUNNER_TEMP/work"
            git checkout -q --detach; ln -s "$top/suite" ../elastickv-jepsen
            [ ! -d "$top/cache" ] || cp -R "$top/cache" jepsen-previous
        }
        shard() (
            begin; FOLDER=. "$STEPS/last-good" find | sed 's/.*is a guess.*/guessed/'
            INPUT_INSTRUMENT=. INPUT_LAST_GOOD=$(output build) "$STEPS/instrument"
            built=$(output last-good)
            INPUT_CAMPAIGN=nightly INPUT_BUDGET=1m INPUT_BINARY=$(output binary) INPUT_AGAINST_COMMIT=$(output commit) \
                INPUT_LAST_GOOD=${built:-$(output build)} INPUT_FAIL_ON_VERDICT=false "$STEPS/run"
            INPUT_ARTIFACT=shard-1 "$STEPS/collect"; rm -rf "$top/uploads"; cp -R ../jepsen-upload "$top/uploads"
        )
        verdict() (
            begin; cp -R "$top/uploads" ../jepsen-shards
            outcome=success; INPUT_MERGE='shard-*' "$STEPS/run" || outcome=failure
            OUTCOME=$outcome "$STEPS/last-good" keep; rm -rf "$top/cache"; mv jepsen-merged "$top/cache"
            echo "$outcome"
        )
        night() { shard; verdict; }

        cd origin; git init -q -b main; echo old >bugs; commit start
        git checkout -q -b tests; echo '{}' >jepsen.json; commit draft
        git checkout -q main; git merge -q --no-ff --no-gpg-sign -m project tests
        commit harmless; night
        echo new >>bugs; commit broken; night
        commit later; night
        echo old >bugs; commit fixed; night
        night
        """;

    [Test]
    [Category("Nightly")]
    public async Task A_regression_fails_every_night_until_it_is_fixed()
    {
        using var folder = new TestFolder();

        var (code, output) = await Checkout.RunAsync(
            "env", "-C", folder.Path, $"SUITE={BuiltPrograms.Suite}", $"STEPS={Checkout.Root}/.github/action",
            "bash", "-euc", Jobs);

        Assert.That(new WorkflowTemplate(new("o/r", "main")).Format("nightly"), Does.Contain("last-good: auto"));
        Assert.That(code, Is.Zero, output);
        Assert.That(
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries),
            Is.EqualTo(
            [
                "guessed", "since project: success", "since harmless: failure", "since harmless: failure",
                "since harmless: success", "since fixed: success",
            ]));
    }
}
