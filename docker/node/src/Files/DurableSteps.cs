using System.Diagnostics;
using System.Globalization;

namespace Elastickv.Node.Files;

/// <summary>
/// Reports each completed <see cref="DurableStep"/> to an observer on the same thread, so crash tests can visit every
/// on-disk state. A normal node has no observer unless a kill step is configured.
/// </summary>
public static class DurableSteps
{
    /// <summary>The environment variable holding the 1-based durable step at which the process kills itself.</summary>
    public const string KillVariable = "ELASTICKV_KILL_AT_STEP";

    /// <summary>
    /// The environment variable naming a file that must exist before steps are counted. If unset, all steps count.
    /// </summary>
    public const string ArmVariable = "ELASTICKV_KILL_ARMED_BY";

    /// <summary>The shell exit code for SIGKILL.</summary>
    private const int Killed = 128 + 9;

    private static int _count;

    public static Action<DurableStep>? Observer { get; set; }

    /// <summary>Configures the self-kill from <see cref="KillVariable"/> and <see cref="ArmVariable"/>.</summary>
    public static void ObeyKillSwitch(Func<string, string?> environment)
    {
        if (int.TryParse(environment(KillVariable), NumberStyles.None, CultureInfo.InvariantCulture, out var last))
            Observer = Armed(environment(ArmVariable), () => EndAt(last));
    }

    /// <summary>Starts counting durable steps, and kills the process at the given one.</summary>
    public static void KillAt(int step) => Observer = _ => EndAt(step);

    internal static void Done(DurableStepKind kind, string path, string? from = null) => Observer?.Invoke(new DurableStep(kind, path, from));

    private static Action<DurableStep> Armed(string? file, Action count) => _ =>
    {
        if (file is null || File.Exists(file))
            count();
    };

    private static void EndAt(int last)
    {
        if (Interlocked.Increment(ref _count) < last)
            return;
        using var self = Process.GetCurrentProcess();
        self.Kill();

        // The first process of a container cannot kill itself by a signal.
        PosixFile.EndProcess(Killed);
    }
}
