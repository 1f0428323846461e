using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Defects.Unscripted;

/// <summary>Each test runs with its bug and with a correct node.</summary>
[Parallelizable(ParallelScope.Children)]
[Category("Slow")]
public sealed class UnscriptedEncryptionTests
{
    [Test]
    public async Task Rewrite_undoes_an_acknowledged_increment([Values] bool isPlanted)
    {
        await using var trial = new Trial("rewrite-reverts-write", isPlanted);
        await trial.StartAllAsync();
        await trial.EncryptAsync();
        var increments = 1;
        await trial.CallAsync("INCR", "counter");

        // Several rounds, because an entry of the leader's own may close the gap before the increment.
        for (var keyId = 3u; keyId < 8; keyId++, increments++)
        {
            await trial.Rollout.RotateAsync(Purpose.Storage, keyId);
            await trial.Rollout.RewriteEverywhereAsync();
            await trial.CallAsync("INCR", "counter");
        }

        var isLost = await trial.CallAsync("INCR", "counter") != $":{increments + 1}";
        Assert.That((isLost, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    [Test]
    public async Task New_key_is_stored_as_cleartext_after_a_restart([Values] bool isPlanted)
    {
        await using var trial = new Trial("clear-until-first-read", isPlanted);
        await trial.StartAllAsync();
        await trial.EncryptAsync();
        await trial.Cluster.SetAsync("old", "value");
        await trial.Cluster.StopAsync(0);
        await trial.StartAsync(0);

        foreach (var key in new[] { "first", "old", "later" })
            await trial.Cluster.SetAsync(key, "value");
        await trial.Cluster.StopAsync(0);

        Assert.That((trial.Cluster.Audit(0).Clear, trial.HasStruck), Is.EqualTo((isPlanted ? 1L : 0L, isPlanted)));
    }

    [Test]
    public async Task Follower_repeats_a_nonce_after_a_snapshot([Values] bool isPlanted)
    {
        await using var trial = new Trial("nonces-rewound-by-snapshot", isPlanted, nodes: 3);
        var follower = (await trial.StartAllAsync() + 1) % 3;
        await trial.EncryptAsync();
        await trial.SettleAsync();
        var before = ReadNonces(trial.Cluster[follower].Rows);

        await trial.CatchUpBySnapshotAsync(follower, () => Task.CompletedTask);
        await trial.SettleAsync();

        var isRepeated = before.Overlaps(ReadNonces(trial.Cluster[follower].Rows));
        Assert.That((isRepeated, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    [Test]
    public async Task Follower_with_a_higher_epoch_does_not_start_after_a_rewrap([Values] bool isPlanted)
    {
        await using var trial = new Trial("rewrap-copies-leader-epoch", isPlanted, nodes: 3);
        var follower = (await trial.StartAllAsync() + 1) % 3;
        await trial.EncryptAsync();
        await trial.SettleAsync();
        await trial.Cluster.StopAsync(follower);
        await trial.StartAsync(follower);
        await TestCluster.UntilAsync(() => trial.Cluster[follower].Cipher!.MissingRegistrations().Count == 0, "epoch");

        await trial.Rollout.RewrapAsync();
        await trial.SettleAsync();
        await trial.Cluster.StopAsync(follower);

        var refusal = await FindRefusalAsync(trial, follower);
        Assert.That(refusal, isPlanted ? Is.EqualTo(EncryptionError.LocalEpochRollback) : Is.Null);
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Node_does_not_start_after_a_key_was_retired([Values] bool isPlanted)
    {
        await using var trial = new Trial("sidecar-not-truncated", isPlanted);
        await trial.StartAllAsync();
        await trial.EncryptAsync();
        await trial.Rollout.RotateAsync(Purpose.Raft, 3);

        await trial.Rollout.RetireAsync(2);
        await trial.Cluster.StopAsync(0);

        var refusal = await FindRefusalAsync(trial, 0);
        Assert.That(refusal, isPlanted ? Is.EqualTo(EncryptionError.SidecarMalformed) : Is.Null);
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    private static async Task<EncryptionError?> FindRefusalAsync(Trial trial, int index) =>
        ((EncryptionException?)await trial.TryStartAsync(index))?.Error;

    private static HashSet<string> ReadNonces(RowStore rows)
    {
        var collector = new NonceCollector([]);
        rows.Scan([], [], ref collector);
        return collector.Nonces;
    }

    private readonly record struct NonceCollector(HashSet<string> Nonces) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key) && ValueHeader.Parse(value).IsEncrypted)
                Nonces.Add(Convert.ToHexString(Envelope.Split(value[ValueHeader.Size..]).Nonce));
            return true;
        }
    }
}
