using Elastickv.Jepsen.Harness.Clusters.Volumes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Volumes;

/// <summary>Moments at which a suite can be killed and nothing is mounted.</summary>
[Category("Exclusive")]
internal sealed class VolumeLeftoversTests
{
    private const string NameOfADeadOne = "elastickv-jepsen-999999999-1-n1";

    private TestFolder _folder = null!;
    private string _mount = null!;
    private string _device = "";

    [SetUp]
    public async Task MakeDevice()
    {
        if (await VolumeProbe.ObstacleAsync() is { } obstacle)
            Assert.Ignore(obstacle);
        _folder = new TestFolder();
        _mount = Directory.CreateDirectory(_folder.At("volumes", NameOfADeadOne)).FullName;
        await using (var image = File.Create(VolumeLeftovers.ImageOf(_mount)))
            image.SetLength(64 << 20);
        _device = await SystemTool.RunAsync("losetup", "--find", "--show", VolumeLeftovers.ImageOf(_mount));
    }

    /// <summary>The device is only there still if the test failed.</summary>
    [TearDown]
    public async Task RemoveDevice()
    {
        if (LoopDevice.All.Any(device => device.Device == _device && device.File.StartsWith(_folder.Path, StringComparison.Ordinal)))
            await SystemTool.RunAsync("losetup", "--detach", _device);
        _folder?.Dispose();
    }

    [Test]
    public async Task The_files_of_a_node_are_kept_and_the_rest_is_removed()
    {
        var shown = await MountAsync();
        await SystemTool.RunAsync("umount", _mount);

        await VolumeLeftovers.RemoveAsync();

        Assert.That(await File.ReadAllTextAsync(Path.Combine(shown, "file")), Is.EqualTo("here"));
        AssertNothingIsLeft();
    }

    [Test]
    public async Task Cleanup_completes_an_interrupted_power_loss([Values] bool isMounted)
    {
        var (shown, next, recovered) = (await MountAsync(), VolumeLeftovers.NextImageOf(_mount), Directory.CreateDirectory($"{_mount}.recovered").FullName);
        await SystemTool.RunAsync("sync", "--file-system", _mount);
        await SystemTool.RunAsync("cp", VolumeLeftovers.ImageOf(_mount), next);
        var device = await SystemTool.RunAsync("losetup", "--find", "--show", next);
        if (isMounted)
            await SystemTool.RunAsync("mount", device, recovered);
        await File.WriteAllTextAsync(Path.Combine(_mount, "data", "file"), "ha");
        await File.WriteAllTextAsync(Path.Combine(_mount, "data", "unflushed"), "gone");

        await VolumeLeftovers.RemoveAsync();

        Assert.That(Directory.GetFiles(shown).Select(File.ReadAllText), Is.EqualTo((string[])["here"]));
        AssertNothingIsLeft();
    }

    [Test]
    public async Task A_file_system_that_was_not_made_yet_is_removed()
    {
        await VolumeLeftovers.RemoveAsync();

        AssertNothingIsLeft();
    }

    /// <summary>A volume with a file on it. Returns the folder that it was shown in.</summary>
    private async Task<string> MountAsync()
    {
        var shown = Directory.CreateDirectory(_folder.At("data")).FullName;
        await SystemTool.RunAsync("mkfs.ext4", "-q", _device);
        await SystemTool.RunAsync("mount", _device, _mount);
        Directory.CreateDirectory(Path.Combine(_mount, "data"));
        await File.WriteAllTextAsync(Path.Combine(_mount, "data", "file"), "here");
        await File.WriteAllTextAsync(VolumeLeftovers.BindListOf(_mount), shown);
        return shown;
    }

    private void AssertNothingIsLeft()
    {
        Assert.That(Directory.GetFileSystemEntries(_folder.At("volumes")), Is.Empty);
        Assert.That(LoopDevice.All.Where(device => device.File.StartsWith(_folder.Path, StringComparison.Ordinal)), Is.Empty);
    }
}
