using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Clocks;

/// <summary>A static program of Go, which the real node is, too: it tells the time again and again. Tests that need it are skipped, by name, where there is no Go.</summary>
internal sealed class GoProgram : IDisposable
{
    private const string Source = """
        package main

        import "time"

        func main() {
            for {
                println(time.Now().UnixNano())
                time.Sleep(10 * time.Millisecond)
            }
        }
        """;

    private readonly Process _process;

    private GoProgram(Process process) => _process = process;

    public int Pid => _process.Id;

    public static async Task<GoProgram> StartAsync(TestFolder folder)
    {
        await File.WriteAllTextAsync(folder.At("main.go"), Source);
        var build = new ProcessStartInfo("go", ["build", "-o", folder.At("clock"), folder.At("main.go")])
        {
            Environment =
            {
                ["GOCACHE"] = Path.Combine(AppContext.BaseDirectory, "go-cache"),
                ["GOFLAGS"] = "-gcflags=all=-l",
                ["GO111MODULE"] = "off",
                ["CGO_ENABLED"] = "0",
            },
        };
        try
        {
            using var compiler = Process.Start(build)!;
            await compiler.WaitForExitAsync();
            Assert.That(compiler.ExitCode, Is.Zero);
        }
        catch (Win32Exception)
        {
            Assert.Ignore("There is no Go on the PATH: apt-get install golang-go");
        }

        return new GoProgram(Process.Start(new ProcessStartInfo(folder.At("clock")) { RedirectStandardError = true, UseShellExecute = false })!);
    }

    /// <summary>How far its clock is from the machine's by now: what it said before is passed over.</summary>
    public async Task<TimeSpan> DifferenceAsync()
    {
        const int Enough = 20;
        var told = TimeSpan.Zero;
        for (var line = 0; line < Enough; line++)
            told = DateTime.UnixEpoch.AddTicks(long.Parse((await _process.StandardError.ReadLineAsync())!, CultureInfo.InvariantCulture) / TimeSpan.NanosecondsPerTick) - DateTime.UtcNow;
        return told;
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
