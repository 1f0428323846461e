namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Probes whether the Docker host's kernel can delay packets, duplicate packets and reset connections.
/// </summary>
internal static class KernelFeatures
{
    private const string TeeRule = "POSTROUTING -o lo -d 127.0.0.9 -j TEE --gateway 127.0.0.9";
    private const string Tee = $"iptables -w -t mangle -A {TeeRule} && iptables -w -t mangle -D {TeeRule}";

    /// <summary>
    /// A script that tests <c>ss -K</c> on a socket stuck connecting. Without CONFIG_INET_DIAG_DESTROY the command
    /// silently succeeds, so the script checks that it lists the closed socket.
    /// </summary>
    private const string Reset = """
        rule='OUTPUT -o lo -d 127.0.0.9 -j DROP'
        iptables -w -I $rule || exit 1
        timeout 10 bash -c 'exec 3<>/dev/tcp/127.0.0.9/9' >/dev/null 2>&1 &
        for try in $(seq 250); do ss -Htn dst 127.0.0.9 | grep -q . && break; sleep 0.02; done
        ended=$(ss -HtnK dst 127.0.0.9 2>/dev/null)
        iptables -w -D $rule
        wait
        [ -n "$ended" ]
        """;

    /// <param name="succeeds">Runs a shell script in a toolbox and returns whether it exited with 0.</param>
    public static async Task<MachineAbilities> ProbeAsync(Func<string, Task<bool>> succeeds)
    {
        var (delays, duplicates, resets) = (succeeds(QueueRules.Probe), succeeds(Tee), succeeds(Reset));
        await Task.WhenAll(delays, duplicates, resets);
        return MachineAbilities.OfContainers with
        {
            Delays = await delays,
            DuplicationObstacle = await duplicates ? null : "the Engine's kernel has no iptables TEE target (xt_TEE)",
            ResetObstacle = await resets ? null : "ss -K cannot close connections: the Engine's kernel needs CONFIG_INET_DIAG_DESTROY",
        };
    }
}
